# shellcheck shell=sh disable=SC2154
# What dpkg and rpm run for the packages myriarch and myrctl. scripts/package/linux sets "package" before this text, and
# calls one function after it. Nothing here touches /etc/myriarch, /var/lib/myriarch or the database.

has_service() {
  [ "$package" = myriarch ] && [ -d /run/systemd/system ]
}

after_install() {
  # Both packages have myrctl. If they conflicted instead, installing myrctl would remove the server.
  if [ "$package" = myrctl ]; then priority=20; else priority=10; fi
  update-alternatives --install /usr/bin/myrctl myrctl "/opt/$package/bin/myrctl" "$priority"
  [ "$package" = myriarch ] || return 0
  if has_service; then
    { systemctl daemon-reload && systemctl try-restart myriarchd.service; } ||
      echo "myriarchd was not restarted; see: journalctl -u myriarchd" >&2
  fi
  if [ -f /etc/systemd/system/myriarchd.service ]; then
    echo "/etc/systemd/system/myriarchd.service overrides the unit of this package."
  fi
  if [ ! -e /etc/myriarch/myriarch.yaml ]; then
    echo "To set up the server, run: sudo myriarchd init"
  elif has_service && ! systemctl --quiet is-active myriarchd.service; then
    echo "myriarchd is not running. To start it, run: sudo systemctl enable --now myriarchd"
  fi
}

before_remove() {
  # An upgrade also runs this. For a removal, dpkg passes "remove", and rpm the number of versions that stay.
  case $1 in remove | 0) ;; *) return 0 ;; esac
  update-alternatives --remove myrctl "/opt/$package/bin/myrctl"
  if has_service; then
    systemctl disable --now myriarchd.service || echo "myriarchd was not stopped; see: systemctl status myriarchd" >&2
  fi
}

after_remove() {
  if has_service; then systemctl daemon-reload || true; fi
}
