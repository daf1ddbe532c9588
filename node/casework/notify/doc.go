// Package notify handles notifications: it decides what applicants are told about their dossiers. A notice is stored
// with its event. It is sent when the line is up, if it is still true. Package mail writes and delivers it.
package notify
