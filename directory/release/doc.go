// Package release defines signed releases and their rollout: which program the nodes of a province may run, and when
// each takes it. It is pure.
//
// Trust comes from the genesis alone: its recovery key certifies a [Key] for releases, and that key signs a [Release].
// No server holds either. The directory only publishes an [Offer]: a signed release with a timetable. Whoever controls
// the directory can thus delay a release, hurry it or withdraw it, but cannot make a node run a program of their own.
//
// Package depot carries the programs, and node/server/update installs them.
package release
