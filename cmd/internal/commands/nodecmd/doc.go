// Package nodecmd has the commands of one office's machine: motcua node, bundle, move-in, breach, relay, guardian,
// front and events. A file is named after its command, as audit.go is after "motcua node audit".
package nodecmd
