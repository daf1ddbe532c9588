package verdict

import "motcua/directory"

// The rules of mandates and pointers.
const (
	NoMandate       Rule = "no_mandate"
	TooManyMandates Rule = "too_many_mandates"
	TooManyDeposits Rule = "too_many_deposits"
	TooManyPointers Rule = "too_many_pointers"
)

// The rules of accounts.
const (
	AccountIDTaken            Rule = "account_id_taken"
	AccountMerged             Rule = "account_merged"
	AccountTooLarge           Rule = "account_too_large"
	AccountUnchanged          Rule = "account_unchanged"
	AppointDenied             Rule = "appoint_denied"
	BadResetCode              Rule = "bad_reset_code"
	ColleagueDenied           Rule = "colleague_denied"
	ColleaguesFull            Rule = "colleagues_full"
	DelegateElsewhere         Rule = "delegate_elsewhere"
	DelegationBeyondGrant     Rule = "delegation_beyond_grant"
	DelegationDenied          Rule = "delegation_denied"
	DelegationExists          Rule = "delegation_exists"
	DelegationNotStaff        Rule = "delegation_not_staff"
	DelegationPast            Rule = "delegation_past"
	DisableDenied             Rule = "disable_denied"
	EditDenied                Rule = "edit_denied"
	EnableDenied              Rule = "enable_denied"
	EraseDenied               Rule = "erase_denied"
	TooManyErasures           Rule = "too_many_erasures"
	QuotaUsed                 Rule = "quota_used"
	AccountWaits              Rule = "account_waits"
	EndDelegationDenied       Rule = "end_delegation_denied"
	FactorDenied              Rule = "factor_denied"
	FactorExists              Rule = "factor_exists"
	FactorNotStaff            Rule = "factor_not_staff"
	GrantBeyondAdmin          Rule = "grant_beyond_admin"
	GrantDenied               Rule = "grant_denied"
	GrantExists               Rule = "grant_exists"
	GrantNotStaff             Rule = "grant_not_staff"
	IdentityEditDenied        Rule = "identity_edit_denied"
	IdentityKnown             Rule = "identity_known"
	LastRole                  Rule = "last_role"
	LoginChangedLately        Rule = "login_changed_lately"
	LoginRetired              Rule = "login_retired"
	LoginTaken                Rule = "login_taken"
	MergeIdentities           Rule = "merge_identities"
	MergeIntoDisabled         Rule = "merge_into_disabled"
	MergeKinds                Rule = "merge_kinds"
	NoAccount                 Rule = "no_account"
	NoAppointment             Rule = "no_appointment"
	NoConfirmer               Rule = "no_confirmer"
	NoDelegation              Rule = "no_delegation"
	NoFactor                  Rule = "no_factor"
	NoField                   Rule = "no_field"
	NoGrant                   Rule = "no_grant"
	NoLogin                   Rule = "no_login"
	NoRecoveryCode            Rule = "no_recovery_code"
	PasswordDenied            Rule = "password_denied"
	ProofDenied               Rule = "proof_denied"
	RecoveryWithoutFactor     Rule = "recovery_without_factor"
	ResetDenied               Rule = "reset_denied"
	ResetDisabled             Rule = "reset_disabled"
	ResetTooLong              Rule = "reset_too_long"
	SignOutDenied             Rule = "sign_out_denied"
	SignatoryDelegationDenied Rule = "signatory_delegation_denied"
	SignedOut                 Rule = "signed_out"
	StaffEditDenied           Rule = "staff_edit_denied"
	TooManyDelegations        Rule = "too_many_delegations"
	TooManyFactors            Rule = "too_many_factors"
	TooManyMerged             Rule = "too_many_merged"
	TooManyResets             Rule = "too_many_resets"
)

var accountRules = wordings{
	directory.Invalid: {
		ColleaguesFull: "the office has all the accounts that it may make: ask province IT",
		DelegationPast: "the delegation is over before it begins",
		FactorNotStaff: "second factors are for staff",
		GrantNotStaff:  "grants are for staff",
		ResetTooLong:   "a reset code is good for at most %s hours",

		MergeKinds: "two citizens' or two businesses' accounts can be merged; " +
			"of staff, disable one and grant the other",
	},
	directory.NotFound: {
		NoAccount:      "there is no such account",
		NoConfirmer:    "no signatory of the office can confirm this: ask province IT",
		NoDelegation:   "there is no such delegation, or it has ended",
		NoFactor:       "there is no such factor",
		NoField:        "there is no field of work %s",
		NoLogin:        "there is no account of this login",
		NoMandate:      "no such mandate waits for this account",
		NoRecoveryCode: "there is no such recovery code, or it was used",
	},
	directory.Conflict: {
		AccountIDTaken:        "the account's id is taken",
		AccountMerged:         "the account has become part of another: change that one",
		AccountUnchanged:      "the account is so already",
		DelegationExists:      "there is a delegation of this id",
		DelegationNotStaff:    "one of the accounts is disabled or not of staff",
		FactorExists:          "this factor is there already",
		GrantExists:           "the account has this grant already",
		LoginRetired:          "this sign-in name was another's within the last year: choose another",
		LoginTaken:            "this sign-in name is taken: choose another",
		MergeIdentities:       "the accounts have different identity numbers: they are of two",
		MergeIntoDisabled:     "the account that stays is disabled: enable it, or let the other stay",
		NoAppointment:         "no such appointment waits",
		NoGrant:               "the account has no such grant: read it again",
		RecoveryWithoutFactor: "recovery codes stand in for a factor: add one first",
		ResetDisabled:         "the account is disabled: enable it first",
	},
	directory.Denied: {
		AccountWaits:       "the account was recovered a short time ago: try again when its wait is over",
		AppointDenied:      "an admin proposes another as signatory, and a third person confirms",
		BadResetCode:       "the code does not fit, was used, or has ended: ask for another",
		ColleagueDenied:    "an admin makes accounts of the own office, in the roles that are allowed",
		DelegateElsewhere:  "a delegation goes to somebody who serves in the same office",
		DelegationDenied:   "a delegation is made at its office: by the delegator, or by the office's admin for others",
		DisableDenied:      "an account is disabled by province IT or by the admin of the only office where it serves",
		EditDenied:         "particulars are changed by their owner or by province IT",
		EnableDenied:       "what province IT has disabled, it alone enables",
		EraseDenied:        "the account of a citizen or business is erased by its owner, or by a desk officer",
		FactorDenied:       "factors are added by their owner, and taken away by the owner or province IT",
		GrantBeyondAdmin:   "an office's admin gives and takes the roles of desk and specialist in this office alone",
		GrantDenied:        "grants are given by province IT, or by the office's admin to other staff of the office",
		IdentityEditDenied: "an identity number that is there is changed by province IT",
		LastRole:           "the last role in the office is taken by province IT: disable the account instead",
		PasswordDenied:     "a password is set by its owner or with a reset code",
		ProofDenied:        "a number is proved by a desk officer or the national identity, for an account of its kind",
		SignOutDenied:      "the sessions of an account are ended by its owner",
		SignedOut:          "who asks is not signed in any more: sign in again",
		StaffEditDenied:    "login, name and identity number of staff are changed by province IT",

		EndDelegationDenied:       "a delegation is ended by the delegator, by the office's admin, or by province IT",
		SignatoryDelegationDenied: "who signs for a signatory is said by that signatory, or by province IT",

		DelegationBeyondGrant: "nobody can delegate more than one of their own grants, " +
			"and nothing that was delegated to them",
		ResetDenied: "a reset code is issued by province IT or by the admin of the only office " +
			"where the account serves",
	},
	directory.Exhausted: {
		AccountTooLarge:    "the account would have too much: take grants, factors or delegations away first",
		LoginChangedLately: "the login was changed within the last thirty days: wait, or ask province IT",
		QuotaUsed:          "office %s has used today's quota for %s; try again tomorrow, or at another office",
		TooManyDelegations: "at most %s delegations at once: end one first",
		TooManyDeposits:    "the office has deposited %s bytes, and may deposit no more",
		TooManyErasures:    "office %s has erased %s accounts today; try again tomorrow, or at another office",
		TooManyFactors:     "at most %s factors: remove one first",
		TooManyMandates:    "one of the two has %s mandates already: end one first",
		TooManyMerged:      "at most %s accounts can become part of one",
		TooManyPointers:    "the office has %s pointers, and may have no more",
		TooManyResets:      "%s has issued %s codes to citizens today, as many as an office may: ask province IT",
	},
	directory.Known: {
		IdentityKnown: "somebody with this identity number has an account already: " +
			"sign in with it; if you cannot, bring the card to a one-stop desk",
	},
}
