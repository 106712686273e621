namespace Actors.Api.Limits;

/// <summary>
/// A category of secrets that callers could guess, such as PINs. A caller's failed guesses are counted per category.
/// </summary>
/// <param name="ExemptScopes">Tokens with one of these scopes are exempt from the limit.</param>
internal sealed record GuessKind(string Name, params string[] ExemptScopes)
{
    public static readonly GuessKind Tokens = new("tokens");
    public static readonly GuessKind Passwords = new("passwords");

    /// <summary>The one-time links and the passkeys of staff accounts.</summary>
    public static readonly GuessKind AccountCredentials = new("account-credentials");
    public static readonly GuessKind UserTokens = new("user-tokens", Auth.Scopes.PushUser);
    public static readonly GuessKind Readers = new("readers", Auth.Scopes.TallyRead, Auth.Scopes.TallyWrite);
    public static readonly GuessKind Campaigns = new("campaigns", Auth.Scopes.TallyRead, Auth.Scopes.TallyWrite);

    /// <summary>Short codes of certificates, typed at a reader.</summary>
    public static readonly GuessKind ShortCodes = new("codes", Auth.Scopes.TallyRead, Auth.Scopes.TallyWrite);

    /// <summary>The keys in the links to ticket pages.</summary>
    public static readonly GuessKind Tickets = new("tickets");

    /// <summary>Barcodes of other ticket shops, scanned at a reader.</summary>
    public static readonly GuessKind Barcodes = new("barcodes");
    public static readonly GuessKind Pins = new("pins", Auth.Scopes.PrintFileSend);

    /// <summary>PINs of files, typed at a terminal.</summary>
    public static readonly GuessKind TerminalPins = new("terminal-pins");
    public static readonly GuessKind QrTokens = new("qr-tokens", Auth.Scopes.PrintFileSend);
    public static readonly GuessKind Terminals = new("terminals");

    /// <summary>
    /// The pairing codes of new kiosks. To limit how many codes one caller can obtain, every request for a code counts
    /// as a failed attempt.
    /// </summary>
    public static readonly GuessKind PairingCodes = new("pairings", Auth.Scopes.PrintTerminalService);
    public static readonly GuessKind Members = new(
        "members",
        Auth.Scopes.PrintFileSend,
        Auth.Scopes.PrintUserCreate,
        Auth.Scopes.PrintUserUpdate,
        Auth.Scopes.PrintUserDelete
    );

    /// <summary>Numbers of work permits and the birth dates of their holders.</summary>
    public static readonly GuessKind Permits = new(
        "permits",
        Auth.Scopes.PermitsRead,
        Auth.Scopes.PermitsWrite,
        Auth.Scopes.PermitsAdmin
    );
    public static readonly GuessKind Meetings = new("meetings", Auth.Scopes.MeetingsRead, Auth.Scopes.MeetingsWrite);
}
