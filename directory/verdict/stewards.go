package verdict

import "motcua/directory"

// The rules of stewards.
const (
	NoSteward        Rule = "no_steward"
	StewardFactor    Rule = "steward_factor"
	StewardRole      Rule = "steward_role"
	StewardsAccount  Rule = "stewards_account"
	StewardsOffice   Rule = "stewards_office"
	StewardElsewhere Rule = "steward_elsewhere"
	MachineUntrusted Rule = "machine_untrusted"
	MachineDenied    Rule = "machine_denied"
	MachineTaken     Rule = "machine_taken"
	NoMachine        Rule = "no_machine"
	TooManyMachines  Rule = "too_many_machines"
	NoProposal       Rule = "no_proposal"
	OwnProposal      Rule = "own_proposal"
	ProposalEnded    Rule = "proposal_ended"
	ProposalLapsed   Rule = "proposal_lapsed"
	EditConflict     Rule = "edit_conflict"
	ProposalPartial  Rule = "proposal_partial"
	AuthorGone       Rule = "author_gone"
	TooManyProposals Rule = "too_many_proposals"
	SecondOperator   Rule = "second_operator"
	TokenUnapproved  Rule = "token_unapproved"
	TokenOfOne       Rule = "token_of_one"
)

var stewardRules = wordings{
	directory.NotFound: {
		NoMachine:  "no machine has this key: motcua engineer list names them",
		NoProposal: "no such proposal: motcua proposal list names them",
	},
	directory.Conflict: {
		AuthorGone:       "its author does not have the role any more: return it",
		EditConflict:     "the same lines of the table %s were changed meanwhile: return it",
		MachineTaken:     "this key is revoked or somebody else's: make another in an empty folder",
		ProposalEnded:    "the proposal is %s already",
		ProposalLapsed:   "it had to be approved by %s: return it, to be proposed for a later day",
		ProposalPartial:  "the proposal has not come whole: return it, to be proposed again",
		StewardElsewhere: "an account with a role of the province serves one office: make another",
	},
	directory.Denied: {
		MachineDenied:    "a machine is admitted by its owner on the pages, or on a server itself",
		MachineUntrusted: "this machine is not admitted, is revoked, or must be admitted again",
		NoSteward:        "this needs a role of the province: see motcua engineer --help",
		OwnProposal:      "you have proposed this: a second person must approve it",
		SecondOperator:   "the security policy asks for a second operator: repeat it, to propose it",
		StewardFactor:    "choose a password of your own and add a second factor first",
		StewardRole:      "this is for the role %s, which your account does not have",
		StewardsAccount:  "accounts with a role of the province are changed on a server itself",
		StewardsOffice:   "people of the province sign in at %s: issue its token on a server itself",
		TokenOfOne:       "a token of one operator alone replaces no node: ask for another token",
		TokenUnapproved:  "the token waits for a second operator: motcua proposal approve %s",
	},
	directory.Exhausted: {
		TooManyMachines:  "the account has %s machines: revoke one first",
		TooManyProposals: "%s of your proposals wait: have one approved or take one back first",
	},
}
