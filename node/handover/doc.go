// Package handover transfers dossiers: it moves those of a closed office to its successor, chain by chain. Code, due
// date and history stay. A chain has one writer at all times: the closed office's last event names the office that
// continues it.
package handover
