package verdict

import "motcua/directory"

// The rules of servers, editions, nodes and their keys.
const (
	AddressTaken        Rule = "address_taken"
	BadCosignature      Rule = "bad_cosignature"
	BadSuccession       Rule = "bad_succession"
	EditionFull         Rule = "edition_full"
	EditionNotNext      Rule = "edition_not_next"
	EditionTooLarge     Rule = "edition_too_large"
	EditionUnchanged    Rule = "edition_unchanged"
	EpochNotNext        Rule = "epoch_not_next"
	ForeignRotation     Rule = "foreign_rotation"
	KeyEnrolled         Rule = "key_enrolled"
	KeyRevoked          Rule = "key_revoked"
	LastServer          Rule = "last_server"
	MembersUnchanged    Rule = "members_unchanged"
	NoEdition           Rule = "no_edition"
	NoKey               Rule = "no_key"
	NoNode              Rule = "no_node"
	NoServer            Rule = "no_server"
	NoSuccession        Rule = "no_succession"
	NoToken             Rule = "no_token"
	NoVoter             Rule = "no_voter"
	NotFounded          Rule = "not_founded"
	OtherGenesis        Rule = "other_genesis"
	OtherKeyInUse       Rule = "other_key_in_use"
	PublicationUnderWay Rule = "publication_under_way"
	ServerExists        Rule = "server_exists"
	ServerNotLeft       Rule = "server_not_left"
	SignerNoMember      Rule = "signer_no_member"
	SuccessionPending   Rule = "succession_pending"
	TokenExpired        Rule = "token_expired"
	TokenExpiryPast     Rule = "token_expiry_past"
	TokenUnknown        Rule = "token_unknown"
	TokenUsed           Rule = "token_used"
	TokenVoid           Rule = "token_void"
	TokenWithoutOffice  Rule = "token_without_office"
	TooManyRotations    Rule = "too_many_rotations"
	TooManyServers      Rule = "too_many_servers"
	TooManySuccessions  Rule = "too_many_successions"
	UnreadableRotation  Rule = "unreadable_rotation"
	UnsignedRotation    Rule = "unsigned_rotation"
	VoidUsedToken       Rule = "void_used_token"
)

var machineRules = wordings{
	directory.Invalid: {
		BadCosignature:     "the signature is not this member's, or is under something else",
		BadSuccession:      "these servers cannot be the members: see motcua directory status",
		TokenExpiryPast:    "the token would have expired already",
		UnreadableRotation: "the request for new keys cannot be read: let the node ask again",
	},
	directory.NotFound: {
		NoEdition:          "no edition %s of these members, or no member %s",
		NoKey:              "office %s has no such key",
		NoServer:           "there is no server %s",
		NoSuccession:       "no succession to epoch %s waits for signatures",
		NoToken:            "no such token",
		NoVoter:            "there is no voting server %s",
		NotFounded:         "the province is not founded yet: try again shortly",
		TokenWithoutOffice: "no office %s: publish it first",
	},
	directory.Conflict: {
		AddressTaken:        "another server has the address %s",
		EditionNotNext:      "edition %s is next",
		EditionUnchanged:    "nothing has changed since edition %s",
		EpochNotNext:        "epoch %s is next",
		KeyEnrolled:         "this machine's key was enrolled before: let it make a new identity",
		LastServer:          "%s is the last server: let another join first",
		MembersUnchanged:    "the members stay who they are",
		OtherGenesis:        "this directory has another genesis: give every server the same file",
		OtherKeyInUse:       "the key in use is %s, not %s: the machine is no longer the one enrolled",
		PublicationUnderWay: "a publication is under way: its parts come into one edition",
		ServerExists:        "there is a server %s already: give the new one another name",
		ServerNotLeft:       "server %s has not left",
		SuccessionPending:   "a succession waits for its signatures",
		VoidUsedToken:       "this token was used already: if by the wrong machine, revoke the key of %s",
	},
	directory.Denied: {
		ForeignRotation:  "the rotation is of another province",
		KeyRevoked:       "the key of %s is revoked: enrol it again",
		NoNode:           "office %s has no node",
		SignerNoMember:   "the key that signed it is none of the members'",
		TokenExpired:     "this token has expired: have a new one issued",
		TokenUnknown:     "this token is unknown here: have a new one issued",
		TokenUsed:        "this token was used by another machine: have a new one issued, and find out who used it",
		TokenVoid:        "this token was taken back by the province: have a new one issued",
		UnsignedRotation: "the request for new keys is not signed by both the key in use and the next one",
	},
	directory.Exhausted: {
		EditionTooLarge:  "the public tables are larger than an edition: at most %s bytes",
		TooManyRotations: "%s has taken new keys %s times within 30 days: wait",
		TooManyServers:   "there are %s servers, at most %s",

		EditionFull: "the public tables have %s of the %s MiB that an edition holds, and this adds %s: " +
			"shorten forms and texts of new versions, or name fewer; nothing was changed",
		TooManySuccessions: "there were %s successions, at most %s: " +
			"recover with the recovery key, which begins a new chain",
	},
}
