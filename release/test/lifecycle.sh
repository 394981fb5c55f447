# shellcheck shell=bash
# The life of an installation: stored data, the unit, a backup, an upgrade, the image and removal.
# It ends without a line, and with the archive installed at North.

chapter "the package opens a data folder that the latest release has stored"
unzip -q stored.zip 'east/*' -d stored
entries=$(sed -n 2p stored/east/record/checkpoint)
cp -a stored/east/. south/var/lib/hotline
on south chown -R hotline: /var/lib/hotline
on south systemctl start hotline
eventually holds ".line.record.size == $entries" south status show
holds 'any(.name == "duty")' south officer list
on south systemctl stop hotline
south record verify /var/lib/hotline
on south find /var/lib/hotline -mindepth 1 -delete

chapter "the previous package hosts, this version follows"
cp previous.deb shared
install_package north previous
found_line
stop_and_lift north south
stop_and_lift south north
north status restore
south status restore
declare_conflict north south "46.3 N 6.5 E"
eventually both_see_conflicts 1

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
echo "a passphrase for the backup" >shared/passphrase
backup=$(south backup --json --out /var/backups/hotline --passphrase-file passphrase | jq -er .file)
on south systemctl stop hotline
says '^0$' on south systemctl show -P ExecMainStatus hotline
on south find /var/lib/hotline -mindepth 1 -delete
south restore --passphrase-file passphrase "$backup"
on south systemctl start hotline
eventually in_step

chapter "the host upgrades, and keeps a STOP and a conflict"
stop south north
eventually in_step
upgrade north
says "^$(south --version | cut -d' ' -f1-2) " north --version
holds "any(.id == \"$id\")" north message open
south message lift "$id"
eventually holds "all(.id != \"$id\")" north message open
eventually both_see_conflicts 1
stop north south
eventually in_step

chapter "the demo and the image"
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
