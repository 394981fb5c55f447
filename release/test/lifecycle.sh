# shellcheck shell=bash
# One line from release 0.1.0 to the newest rules: the unit, a backup, upgrades, the image and removal.
# It ends without a line, and with the archive installed at North.

chapter "release 0.1.0 hosts, this version follows"
install_package north 0.1.0
if [ -d 0.1.0 ]; then found_line; else found_line --rules 1; fi
stop_and_lift_by_text south north
[ ! -d 0.1.0 ] || refuses '[Nn]orth' south rules propose

chapter "the unit restricts the node, and starts it after a crash"
pid=$(node_pid south)
says '^hotline$' on south stat -c %U "/proc/$pid"
says 'CapBnd:.0{16}.*NoNewPrivs:.1' on south cat "/proc/$pid/status"
says '^ro,' on south findmnt --task "$pid" -no OPTIONS /
on south sh -c "kill -KILL $pid"
eventually says '^1$' on south systemctl show -P NRestarts hotline
eventually in_step

chapter "a reload keeps the process, a stop ends with 0, a backup brings a lost folder back"
pid=$(node_pid south)
on south systemctl reload hotline
eventually says 'the settings were read again' on south journalctl --no-pager -u hotline
says "^$pid$" node_pid south
backup=$(south backup --json --out /var/backups/hotline | jq -er .file)
on south systemctl stop hotline
says '^0$' on south systemctl show -P ExecMainStatus hotline
on south find /var/lib/hotline -mindepth 1 -delete
south restore "$backup"
on south systemctl start hotline
eventually in_step

chapter "the host upgrades, the follower goes back to 0.1.0"
change_to north current
change_to south 0.1.0
stop_and_lift_by_text north south
stop south north
standing=$id

chapter "the follower upgrades; meanwhile the demo and the image"
change_to south current
north demo --fast
mkdir layout
tar -xf release/*.oci.tar -C layout
umoci unpack --image "layout:$(umoci list --layout layout)" image
user=$(jq -r '.process.user | "\(.uid):\(.gid)"' image/config.json)
says "^700 $user$" stat -c '%a %u:%g' image/rootfs/var/lib/hotline
mkdir image/rootfs/{proc,dev}
mount -t proc proc image/rootfs/proc
mount --bind base/dev image/rootfs/dev
ip link set lo up
says rehearsed env -i "$(command -v chroot)" --userspec "$user" image/rootfs \
  "$(jq -r '.process.args[0]' image/config.json)" rehearse 2>&1

chapter "the line moves to the newest rules"
eventually holds '.inForce == 1 and .ready' north rules
north rules propose
sign_terms
eventually holds '.inForce == .newest' north rules
eventually holds '.inForce == .newest' south rules
holds "any(.id == \"$standing\")" north message open
south message lift "$standing"
eventually holds "all(.id != \"$standing\")" north message open

if [ -d 0.1.0 ]; then
  chapter "release 0.1.0 refuses the newer rules, and spoils nothing"
  on south systemctl stop hotline
  on south dpkg -x 0.1.0.deb /opt/oldest
  # This is the wording of release 0.1.0, not of the current version.
  refuses 'is not what these rules make of it' on south runuser -u hotline -- \
    /opt/oldest/usr/lib/hotline/bin/hotline up --data /var/lib/hotline
  on south systemctl start hotline
fi
eventually in_step
stop north south
eventually in_step

chapter "removing ends the node, and keeps its record"
remove_package north
says '^0$' node_pid north
says '^$' on north find /etc /usr/bin /usr/lib /usr/share /var/cache -name 'hotline*'

chapter "the archive, installed as docs/operations/install.md says, goes on with that record"
install_archive
north record verify /var/lib/hotline
on north systemctl start hotline
eventually in_step
erase_line
