#!/bin/sh
# `rustc` for the simulator, as RUSTC_WRAPPER. It adds `--cfg madsim` to the crates with simulated parts: madsim's own, and those of
# the project that use tokio. All others are compiled as for the tests, so both builds share them (ADR 0131). `RUSTFLAGS` would build
# every one of them again.
#
# Cargo asks for the compiler's settings with the crate name `___`, so dependencies under `cfg(not(madsim))` are not built.
case " $* " in
  *" --crate-name ___ "* | *" --crate-name madsim "* | *" --crate-name madsim_tokio "* | *" --crate-name madsim_tonic "*) ;;
  *" --cap-lints "*) exec "$@" ;; # Only crates from elsewhere have this option.
  *" --extern tokio="*) ;;
  *) exec "$@" ;;
esac
# The tests' build has linted these crates, and the plain compiler generates faster code.
if [ "$1" = clippy-driver ]; then
  shift
fi
exec "$@" --cfg madsim
