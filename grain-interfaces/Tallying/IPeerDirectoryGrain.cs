namespace Actors.Tallying;

/// <summary>
/// Lets the phones of a campaign find each other, so that they can link directly. Kept in memory only, since every phone reports
/// every few seconds; its key is the campaign's.
/// </summary>
[Alias("actors.tallying.peer-directory")]
public interface IPeerDirectoryGrain : IGrainWithStringKey
{
    /// <summary>Notes a phone and its calls, and hands over, once, the calls that wait for it.</summary>
    [Alias("report")]
    Task<PeerNews> ReportAsync(PeerReport report);
}

/// <summary>A phone that is online.</summary>
/// <param name="Reader">The public id of its reader.</param>
/// <param name="Network">Where its request came from: phones of one network are likely to reach each other.</param>
/// <param name="Calls">Each with the phone that it is for.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.peer-report")]
public sealed record PeerReport(Guid Phone, Guid Reader, string Network, ImmutableArray<PeerCall> Calls);

/// <summary>A link code on its way from one phone to another.</summary>
/// <param name="Phone">To the directory, the phone that it is for; from the directory, the one that sent it.</param>
/// <param name="Code">What a phone shows as a QR code when links are made by hand.</param>
/// <param name="Answers">The code that it answers; null for a first one.</param>
/// <param name="Reader">The public id of the sender's reader; set by the directory.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.peer-call")]
public sealed record PeerCall(Guid Phone, string Code, string? Answers = null, Guid? Reader = null);

/// <summary>What a phone is told.</summary>
/// <param name="Phones">Whom it may call, the most promising first.</param>
/// <param name="Revoked">Public ids of readers that may tally no more, in a steady order.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.peer-news")]
public sealed record PeerNews(
    ImmutableArray<Guid> Phones,
    ImmutableArray<PeerCall> Calls,
    ImmutableArray<Guid> Revoked
);
