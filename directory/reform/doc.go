// Package reform describes a reorganisation: all that happens to the offices of a province on one day. It is pure.
//
// A [Plan] is read from a workbook ([motcua/directory/reform/workbook]). The directory shows a [Preview] of it,
// carries it out in one entry of its log, and keeps it as a [Record] under its day. From then on, the rest is
// automatic:
//
//   - Offices and levels get dated names, parents and successors. A node uses them from that day on.
//   - Staff get their roles at the successors, valid from the day: see [Carry].
//   - Dossiers and the steps of procedures find their office by the [Rules], which travel in editions.
//   - The key of a closed office is revoked once nobody needs its machine: see [Progress].
//
// A reform never rewrites a dossier or a procedure. An office that stays open keeps the dossiers that it has.
package reform
