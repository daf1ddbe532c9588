// Package democmd has the commands that are built on the demo: motcua demo, bench, mock and events.
package democmd
