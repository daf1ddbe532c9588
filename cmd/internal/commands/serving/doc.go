// Package serving has what the commands of all servers share: listeners, the log, the admin socket, health probes, the
// owner of a data folder, and the table of jobs.
package serving
