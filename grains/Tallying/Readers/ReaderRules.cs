namespace Actors.Tallying;

/// <summary>Rules for a reader's public ID, permissions and validity.</summary>
public static class ReaderRules
{
    /// <summary>
    /// Returns the ID by which other readers know a reader. A reader's UUID is its credential and must not leak through
    /// the log, so the public ID is a hash of it.
    /// </summary>
    /// <param name="self">The reader that receives the response. Its own UUID is returned unchanged.</param>
    public static Guid GetPublicId(Guid reader, Guid self = default)
    {
        if (reader == self)
        {
            return self;
        }

        const int PrefixLength = 7;
        const int UuidLength = 36;
        Span<byte> text = stackalloc byte[PrefixLength + UuidLength];
        "reader:"u8.CopyTo(text);
        reader.TryFormat(text[PrefixLength..], out _);
        return HashedUuid.Create(text);
    }

    /// <summary>Returns the reader with its effective permissions under the campaign's settings.</summary>
    public static ReaderInfo Restrict(ReaderInfo reader, DoorSettings? doors) =>
        reader with
        {
            ReadableMetadata = doors?.ReadableMetadata is { } allowed
                ? [.. reader.FollowsCampaign ? allowed : reader.ReadableMetadata.Intersect(allowed)]
                : reader.ReadableMetadata,
            OfflineRoster = doors?.OfflineRoster is { } mayHold
                ? mayHold && (reader.FollowsCampaign || reader.OfflineRoster)
                : reader.OfflineRoster,
        };

    /// <summary>Checks whether the reader may be opened to verify certificates.</summary>
    public static ReaderStatus GetOpenStatus(ReaderInfo? reader, DateTimeOffset now) =>
        reader switch
        {
            null => ReaderStatus.Unknown,
            _ when now >= reader.ValidityEnd => ReaderStatus.Expired,
            _ when now < reader.ValidityStart => ReaderStatus.Early,
            _ => ReaderStatus.Usable,
        };

    /// <summary>Checks whether the reader may record scans.</summary>
    public static ReaderStatus GetTallyStatus(ReaderInfo? reader, DateTimeOffset now) =>
        GetOpenStatus(reader, now) switch
        {
            ReaderStatus.Usable when !reader!.Tally => ReaderStatus.NotTallying,
            var status => status,
        };
}
