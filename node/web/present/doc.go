// Package present is the formatting that portal and desk share. It turns what a dossier records into rows, steps and
// sentences. It reads no form, and changes nothing.
package present
