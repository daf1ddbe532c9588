// Package provincecmd is the commands that edit the province's tables: catalogue, calendar, offices, reforms,
// proposals and accounts. Command motcua lists them, and its tests run them.
package provincecmd
