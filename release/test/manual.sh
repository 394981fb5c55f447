# shellcheck shell=bash
# The other pages of the manual, on a line that `hotline setup` founds.
# North hosts and runs from the archive. South follows and runs from the package.

pages=south/usr/share/doc/hotline/docs
data=/var/lib/hotline

# fetch PATH CURL-OPTION...: from the port of South's page.
fetch() { ip netns exec south curl -fsS --noproxy '*' "${@:2}" "$(cat south$data/api.url)$1"; }
bearer() { echo "Authorization: Bearer $(cat "south$data/$1")"; }

restart() {
  on "$1" systemctl restart hotline
  eventually "$1" status show
}

# propose_change OPTION...: North proposes, South signs.
propose_change() {
  north terms change --out next.cbor "$@"
  north terms propose next.cbor
  sign_terms
  rm shared/next.cbor
}

chapter "a new line, by hotline setup"
phrase() { sha256sum <"shared/$1" | cut -c1-64; }
north setup --party north --address 192.0.2.7 --disclosure exact
south setup --party south --address 192.0.2.8 --disclosure exact \
  --host north --follow https://192.0.2.7:8501
north setup south.party --phrase "$(phrase south.party)"
south setup north.line --phrase "$(phrase north.line)"
on north systemctl start hotline
on south systemctl start hotline
eventually north status show
eventually south status show
north terms draft --out terms.cbor --category patrol
north terms propose terms.cbor
sign_terms
stop south north

chapter "traffic-feeds.md: a feed, an alert and its WARNING, a recording"
# Two aircraft at FL330 meet head-on after 80 s.
awk 'BEGIN {
  print "time_s,icao24,lat_deg,lon_deg,baro_alt_ft,ground_speed_kt,track_deg,vertical_rate_fpm"
  for (s = 0; s < 160; s++) {
    printf "%d,4b0001,%.5f,8,33000,450,0,0\n", 1800000000 + s, 47 + (s - 80) / 480
    printf "%d,4b0002,%.5f,8,33000,450,180,0\n", 1800000000 + s, 47 - (s - 80) / 480
  } }' >shared/meeting.csv
{
  printf '[feeds.tower]\nkind = "csv"\nat = "/mnt/meeting.csv"\n'
  sed -En '/^    \[(separation|alerts|conformance)\]/,/^$/s/^    //p' $pages/operations/traffic-feeds.md
} >>south$data/hotline.toml
on south systemctl reload hotline
eventually holds 'length == 1' south alert list
alert=$(south alert list --json | jq -er '.[0].number')
south alert accept "$alert"
south alert warn "$alert"
eventually holds 'any(.kind == "WARNING")' north message alarms
# After 30 s without this, South is told to call, and `hotline check` fails.
warning=$(north message alarms --json | jq -er 'first(.[] | select(.kind == "WARNING")).id')
north message accept --post duty --officer Ann "$warning"
says 4b0001 south alert show "$alert"
south replay meeting.csv --minima 5nm,800ft --pairs pairs.csv
says 4b0001,4b0002 cat shared/pairs.csv
propose_change --add "frequencies=guard = 121.5 MHz" --set "telemetry-every=10 s"

chapter "monitoring.md and api.md: checks, health, metrics, logs"
south check
fetch /healthz
fetch /readyz
refuses 401 fetch /metrics
refuses '40[13]' fetch /line/v1/line -H "$(bearer metrics.token)"
says '"party": ?"south"' fetch /line/v1/line -H "$(bearer api.token)"
metrics=$(fetch /metrics -H "$(bearer metrics.token)")
for name in $(grep -ohE '\b(hotline|process)_[a-z_]+' $pages/reference/monitoring.md $pages/monitoring/*); do
  grep -q "^# TYPE $name " <<<"$metrics" || fail "the docs name $name, which /metrics lacks"
done
echo HOTLINE_LOG_FORMAT=json >>south/etc/hotline/hotline.env
restart south
log() { on south journalctl -o cat "_PID=$(node_pid south)"; }
eventually says '"the node has started"' log
log | jq -es 'all(.level != "ERROR")'

chapter "cli.md, bundle.md, log.md and casebook.md: a notice, an incident, a stranger's checks"
north status restore
south status restore
north notice declare --category patrol --at "46.3 N 6.5 E" --radius "5 NM" \
  --floor FL310 --ceiling FL330 --start +60 --end +90
eventually holds 'length == 1' south notice list
south incident open --start "$(date -ud '-2 min' +%FT%RZ)" --end "$(date -u +%FT%RZ)" \
  "Near pass" "They came close."
eventually in_step
south incident export "$(south incident list --json | jq -er '.[0].reference')" --out incident.zip
south proof verify incident.zip --genesis $data/genesis.cbor
south record export --out archive
south record verify archive
south casebook --seed 7

chapter "keys.md: an account, the root key in a safe, stolen keys"
echo "correct horse battery" >shared/password
south officer add anna --officer "Anna K." --role officer
south officer password anna --password-file password
says otpauth south officer totp anna
south officer disable anna
says disabled south officer audit
on south install -d -o hotline /media/stick
root=/media/stick/south.root
south key away --to $root

stolen=$(south key list --json | jq -er '.[] | select(.used and .purpose == "node") | .id')
south key revoke --root $root "$stolen" --reason "laptop stolen"
fresh=$(south key new --json | jq -er .key)
south key enrol --root $root "$fresh"
eventually holds "any(.key == \"$fresh\" and .recorded)" north key list
on south systemctl stop hotline
south key use

# A new cosigner key and a new TLS key. The party file and the terms need the root key.
on south install -o hotline -m 600 $root $data/keys/root.key
south key replace-cosigner
on south mv $data/tls /srv/stolen-tls
south party export --out south-2.party
north party add south-2.party
restart south
propose_change --party south-2.party
stop south north

chapter "host-group.md: three machines, one is lost, then the desk"
# machine NAME PORT: it answers peers at 85PORT and the group at 86PORT.
machine() {
  north host machine prepare "$1" --peer-listen "192.0.2.7:85$2" \
    --machine-listen "192.0.2.7:86$2" --out "/srv/$1"
  on north systemd-run --quiet --unit "machine-$1" --uid hotline \
    /usr/local/bin/hotline host machine up --data "/srv/$1"
}
group() { on north runuser -u hotline -- /usr/local/bin/hotline host machine "$@" --data /srv/c; }
member() { group list --json | jq -er ".. | objects | select(.address? == \"192.0.2.7:86$1\") | .id"; }

on north chown hotline /srv
sed -i '1i machine-listen = "192.0.2.7:8601"' north$data/hotline.toml
on north chown hotline $data/hotline.toml
restart north
machine b 11
machine c 12
eventually north host machine add 192.0.2.7:8611
eventually north host machine add 192.0.2.7:8612
north party export --out north-2.party --url=https://192.0.2.7:85{01,11,12}
south party add north-2.party
on south systemctl reload hotline

on north systemctl kill -s KILL machine-b
stop north south
eventually in_step
machine d 13
eventually north host machine replace "$(member 11)" 192.0.2.7:8613

backup=$(north backup --plain-text --json --out /srv | jq -er .file)
on north systemctl stop hotline
on north find $data -mindepth 1 -delete
south status suspend "North's desk is lost."
eventually holds '.line.outbox.waiting == 0' south status show
north restore "$backup"
on north rm -r $data/record $data/outcomes
sed -i 's/:8601"/:8602"/' north$data/hotline.toml
on north chown hotline $data/hotline.toml
on north systemctl start hotline
eventually group replace "$(member 01)" 192.0.2.7:8602
eventually in_step
stop south north
