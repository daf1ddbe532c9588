package standby

import "time"

// Status is how a standby stands, as either machine sees it.
type Status struct {
	// Here is set on the standby itself.
	Here bool `json:"here,omitempty"`
	Move bool `json:"move,omitempty"` // it is to take over as soon as it can
	// Other is the address of the other machine, and Heard when it last answered; zero if not since this one started.
	Other     string    `json:"other"`
	Heard     time.Time `json:"heard,omitzero"`
	InContact bool      `json:"inContact"`
	// Until is the time up to which the standby has everything; zero before its first copy is whole.
	Until time.Time `json:"until,omitzero"`
	// Lacks counts the signed records that the office is known to have and the standby has not. On a standby that is
	// out of contact, the office may have signed more.
	Lacks uint64 `json:"lacks"`
	// Paused is set on an office that hears neither its standby nor the directory, and so stores no acts.
	Paused bool `json:"paused,omitempty"`
	// Barred is set on an office that has barred its standby, and so works offline without it.
	Barred bool `json:"barred,omitempty"`

	// The rest is known on the standby alone.
	Fetched    int64  `json:"fetched,omitempty"` // bytes, since it started
	TakingOver bool   `json:"takingOver,omitempty"`
	Refusal    string `json:"refusal,omitempty"` // why the last takeover has not happened
	Problem    string `json:"problem,omitempty"` // of the last attempt to follow
	// Undecided is set while the last answer of a hand-over is missing: the office may have left the other machine.
	Undecided bool `json:"undecided,omitempty"`
	// Loss is nil until somebody has asked for a takeover that the office's machine did not answer.
	Loss *Loss `json:"loss,omitempty"`
}

// lag is the follower's answer to a heartbeat.
type lag struct {
	Whole  bool          `cbor:"1,keyasint,omitempty"`
	Behind time.Duration `cbor:"2,keyasint,omitempty"`
	Signed uint64        `cbor:"3,keyasint,omitempty"`
}

// contactTime is for how long after a heartbeat the two count as in contact.
const contactTime = 5 * time.Second

func inContact(heard time.Time) bool { return !heard.IsZero() && time.Since(heard) < contactTime }

func lacking(office, standby uint64) uint64 { return office - min(office, standby) }
