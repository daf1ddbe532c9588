// Package oversight holds what leaders see of the work, and what people say of it.
//
// # Packages
//
// Begin with statistics. [motcua/node/dossier/indicator] defines what it counts.
//
//   - statistics: counts, periodic reports, goals, and the published months.
//   - escalation: stalled work, and a leader's urging.
//   - complaint: complaints and feedback.
package oversight
