package command

import "motcua/directory"

// Level is the highest upgrade level that this program understands. A command of a level is proposed only once every
// server understands it and [SetLevel] has said so: a server that meets one it does not know would have to stop.
//
//	1  kinds 1 to 11, as first installed
//	2  kinds from 12 on, the keys that came with them, and the queue in which answers are remembered
//	3  the office that took over from one that closed reports its dossiers: see LevelHandOver
//	4  procedures that set the hours of acknowledging a transfer
//	5  offices tell what they have received and settled in a month
//	6  servers change their address: see LevelRelocate; tokens say whether they may replace a machine that runs
//	   refusals are stored as codes: see LevelCodes; reforms are revised: see LevelRevise
//	   mandates, and pointers to who holds dossiers of a person: see GiveMandate and Point
//	   accounts with a passport or a foreign telephone number: see LevelAbroad
//	   an office's admin makes accounts: see AddColleague
//	   people end their sessions at every office: see EndSessions; accounts have proofs: see LevelProofs
//	   offices get another telephone number or address: see LevelContact
//	   a reform is one plan: see LevelReform
//	   the catalogue has annexes: see LevelAnnex; offices tell what was sought in vain: see ReportSought
//	   people of the province have roles, and propose to each other: see LevelStewards
//	   secrets and names of portals are kept beside the annexes: see Deposit
//	7  dossiers are destroyed: see LevelDestruction; people have their accounts erased: see EraseAccount
//	   the journal has what is typed on servers: see LevelTyped
//	8  offices deposit what must survive a loss of their data: see LevelOfficeDeposits
//	   offices take away the access that a recovery has brought back: see RestrictAgain and RevokeAgain
//	   the catalogue has files: see StoreFile
//	9  offices appoint their signatories: see Appoint
//	   what rests on an office's word is counted, told and undone: see Declare
//	   the security policy has rules; offices tell of passwords that a recovery has brought back
//	   steps take minutes; proposals hold edits: see LevelEdits
//	   the directory vouches for sign-ins: see DemandVouchers
//	10 old versions leave the editions: see Retire
//	   a deposit has room for a pilot's settings
//	   the security policy asks for two persons and for vouchers at the desk, and limits sign-in offline
//	11 release 0.6 need not open the data any more; after an upgrade, this level and each later one wait for a week
//	   a proposal holds its author's draft: see LevelDrafts
const Level = 11

// LevelNoWayBack is from which level on offices store what release 0.6 cannot read.
const LevelNoWayBack = 11

// LevelDrafts is from which level on a proposal holds its author's draft.
const LevelDrafts = 11

// levelMinutes is from which level on a step has minutes.
const levelMinutes = 9

// LevelEdits is from which level on a proposal holds edits of annexes, and one of the catalogue may have a calendar.
const LevelEdits = 9

// levelSecurity is from which level on a policy has rules, and a restriction names a password.
const levelSecurity = 9

// levelSafeguards is from which level on a policy has the rules TwoPersons, OfflineDays and DeskVouchers.
const levelSafeguards = 10

// LevelAnnex is from which level on annexes are published.
const LevelAnnex = 6

// LevelCodes is from which level on the tables hold codes in place of sentences, and the form of a command is checked
// before its proposal alone.
const LevelCodes = 6

// LevelRelocate is from which level on a server may change its address.
const LevelRelocate = 6

// LevelHandOver is from which level on a track may be that of an office which closed. It needs no other command: the
// tables themselves tell by the level in force, so that every server takes the same tracks.
const LevelHandOver = 3

// leveled is a command some of whose keys need a higher level than its kind.
type leveled interface{ Level() uint32 }

// LevelOf returns the upgrade level that a command needs. SetLevel needs none: it is proposed when all understand it.
func LevelOf(c Command) uint32 {
	if p, ok := c.(*Propose); ok {
		if p.Change.Kind == KindPublish { // every server reads what is proposed
			if change, err := p.Change.Open(); err == nil {
				return max(LevelStewards, LevelOf(change))
			}
		}
		if p.Change.Kind == KindPublishCalendar && p.Proposal.Role == directory.Editor {
			return LevelEdits
		}
		if p.Proposal.Role == directory.Operator {
			return LevelTwoOperators
		}
	}
	if ofStewards(c) {
		return LevelStewards
	}
	if Abroad(c) {
		return LevelAbroad
	}
	if l, ok := c.(leveled); ok {
		return l.Level()
	}
	switch k := c.Kind(); {
	case k == KindSetLevel, k <= KindCosignEdition:
		return 1
	case k.OfProofs():
		return LevelProofs
	case k == KindRelocate:
		return LevelRelocate
	}
	return 2
}
