// Package proof exports audit evidence: it gathers that of a dossier for outsiders, and has the directory witness the
// office's log. Package evidence has the format and the checks.
package proof
