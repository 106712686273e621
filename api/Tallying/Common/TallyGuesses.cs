namespace Actors.Api.Tallying.Common;

/// <summary>The secrets of the Tallying module that callers could guess.</summary>
public static class TallyGuesses
{
    public static readonly GuessKind Readers = new("readers", TallyScopes.Read, TallyScopes.Write);
    public static readonly GuessKind Campaigns = new("campaigns", TallyScopes.Read, TallyScopes.Write);

    /// <summary>Short codes of certificates, typed at a reader.</summary>
    public static readonly GuessKind ShortCodes = new("codes", TallyScopes.Read, TallyScopes.Write);

    /// <summary>The keys in the links to ticket pages.</summary>
    public static readonly GuessKind Tickets = new("tickets");

    /// <summary>Barcodes of other ticket shops, scanned at a reader.</summary>
    public static readonly GuessKind Barcodes = new("barcodes");
}
