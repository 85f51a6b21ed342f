#!/bin/sh
# `rustc` for the simulator. Only the project's crates and three others have simulated parts, so all other dependencies are shared
# with the tests' build. `RUSTFLAGS` would build every one of them again.
#
# Cargo calls this script twice for the project's crates, as RUSTC_WRAPPER and as RUSTC_WORKSPACE_WRAPPER. It does the same
# when it asks the compiler for its settings, so dependencies under `cfg(not(madsim))` are not built.
if [ "$1" = "$0" ]; then
  shift
  exec "$@" --cfg madsim
fi
case " $* " in
  *" --crate-name madsim "* | *" --crate-name madsim_tokio "* | *" --crate-name madsim_tonic "*)
    exec "$@" --cfg madsim ;;
esac
exec "$@"
