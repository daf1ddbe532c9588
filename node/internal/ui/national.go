package ui

// DownLine says on every page that a system is down, and what to do meanwhile. URL leads staff to the outage.
type DownLine struct{ What, Advice, URL string }
