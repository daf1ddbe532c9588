package command

// Level is the upgrade level of this program. The leader proposes [SetLevel] as soon as every server understands a
// level, and no program of a lower one opens the tables afterwards. A server must stop at a command that it does not
// know, so a new kind or key waits for the level of its release.
const Level = 12

// OldestLevel is that of the release before. No older server runs beside this program, so every command of that level
// may be proposed.
const OldestLevel = 11

// The levels at which a rule of the tables has changed. A log keeps its entries of lower levels, and every server must
// apply them as the others did.
const (
	// LevelHandOver is from which level on a track may be that of an office which closed.
	LevelHandOver = 3
	// LevelCodes is from which level on the tables hold codes in place of sentences, and the form of a command is
	// checked before its proposal alone.
	LevelCodes = 6
	// LevelRevise is from which level on all that was decided on offices and levels can be cancelled, postponed and
	// corrected.
	LevelRevise = 6
	// LevelProofs is from which level on accounts have proofs and passkeys, and are found by telephone and e-mail.
	LevelProofs = 6
	// LevelReform is from which level on a reform is one plan.
	LevelReform = 6
	// LevelVouchers is from which level on the directory vouches for sign-ins.
	LevelVouchers = 9
	// LevelEdits is from which level on a proposal holds edits of annexes, and one of the catalogue may have a calendar.
	LevelEdits = 9
	// LevelRetire is from which level on old versions leave the editions.
	LevelRetire = 10
	// LevelTwoOperators is from which level on operators propose, and a token tells whether one has issued it alone.
	LevelTwoOperators = 10
	// LevelTold is from which level on the editions tell the level.
	LevelTold = 11
	// LevelSafeguards is from which level on two operators are always needed, whatever the policy says.
	LevelSafeguards = 12
)

// leveled is a command that the release before cannot read, or not in every form.
type leveled interface{ Level() uint32 }

// LevelOf is the level from which on a command may be proposed.
func LevelOf(c Command) uint32 {
	if l, ok := c.(leveled); ok {
		return l.Level()
	}
	return OldestLevel
}
