namespace Actors.Api.Printing;

/// <summary>The secrets of the Printing module that callers could guess.</summary>
internal static class PrintGuesses
{
    public static readonly GuessKind Pins = new("pins", PrintScopes.FileSend);

    /// <summary>PINs that <see cref="PinLimiter"/> refused, looked up among their network's own files.</summary>
    public static readonly GuessKind OwnPins = new("own-pins");

    /// <summary>Likewise, among those that are waiting for their upload.</summary>
    public static readonly GuessKind EmptyPins = new("empty-pins");

    /// <summary>PINs of files, typed at a terminal.</summary>
    public static readonly GuessKind TerminalPins = new("terminal-pins");
    public static readonly GuessKind QrTokens = new("qr-tokens", PrintScopes.FileSend);
    public static readonly GuessKind Terminals = new("terminals");

    /// <summary>
    /// The pairing codes of new kiosks. To limit how many codes one caller can obtain, every request for a code counts
    /// as a failed attempt.
    /// </summary>
    public static readonly GuessKind PairingCodes = new("pairings", PrintScopes.TerminalService);
    public static readonly GuessKind Members = new(
        "members",
        PrintScopes.FileSend,
        PrintScopes.UserCreate,
        PrintScopes.UserUpdate,
        PrintScopes.UserDelete
    );
}
