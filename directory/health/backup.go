package health

import "time"

// The ages from which a server's daily backup is a doubt, and a fault.
const (
	BackupOld  = 2 * day * time.Second
	BackupLost = 7 * day * time.Second
)

// Backup is how a server's daily backup of the directory stands.
type Backup struct {
	Folder  string    `json:"folder,omitempty"`  // "" where the server writes none
	Newest  time.Time `json:"newest,omitzero"`   // zero before the first
	Problem string    `json:"problem,omitempty"` // why the last attempt has failed
}
