package admin

import (
	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/state"
)

// Catalogue is what GET /catalogue answers: the public tables that an editor works on, as the majority has them.
type Catalogue struct {
	Levels     []directory.Level      `json:"levels"`
	Offices    []directory.Office     `json:"offices"`
	Fields     []directory.Field      `json:"fields"`
	Procedures []directory.Procedure  `json:"procedures"` // every version, by code and version
	Withdrawn  []directory.Withdrawal `json:"withdrawn"`
	Calendar   *directory.Calendar    `json:"calendar,omitempty"`
	Annexes    []directory.Annex      `json:"annexes,omitempty"`
	// Open is what each office last said about its dossiers in progress.
	Open []directory.OpenDossiers `json:"open"`
	// Nodes are the offices that have a node in use: those of them not in Open have said nothing yet.
	Nodes []directory.OfficeCode `json:"nodes"`
	// VersionFloor is below the number of every further version. It is 0 until the directory is restored.
	VersionFloor uint32 `json:"version_floor,omitempty"`
}

// OfficeRequest is what POST /offices takes. With DryRun nothing is changed. A decision that somebody should think
// twice about (see state.OfficePreview.Blocked) is carried out with Anyway alone.
type OfficeRequest struct {
	command.ChangeOffices
	DryRun bool `json:"dry_run,omitempty"`
	Anyway bool `json:"anyway,omitempty"`
	// Ended are the states of dossiers that are no longer worked on. If given, the open dossiers of the offices that
	// close are counted.
	Ended []string `json:"ended,omitempty"`
}

// OfficeAnswer is what it answers.
type OfficeAnswer struct {
	Preview state.OfficePreview `json:"preview"`
	// Dossiers are the open dossiers of the offices that close, if they were asked for.
	Dossiers []state.OpenTracks `json:"dossiers,omitempty"`
	Changed  int                `json:"changed"` // rows
	// Blocked tells that nothing was changed, for want of Anyway.
	Blocked bool `json:"blocked,omitempty"`
}

// TracksRequest is what POST /tracks/open takes: the states that count as ended, and one root office, or none for all.
type TracksRequest struct {
	Ended []string             `json:"ended"`
	Root  directory.OfficeCode `json:"root,omitempty"`
}

// ReformRequest is what POST /reform/preview takes. POST /reform takes the command alone.
type ReformRequest struct {
	command.Reform
	// Ended are the states of dossiers that are not in progress. Without them no dossiers are counted.
	Ended []string `json:"ended,omitempty"`
}
