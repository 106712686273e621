namespace Actors.Permits;

/// <summary>Tells the test dossiers of a procedure from its real ones.</summary>
/// <remarks>
/// An administrator tries out a form by submitting dossiers to its draft revision. The API lists them like any other.
/// When the draft is changed or published, it destroys them without listing them as deleted.
/// </remarks>
/// <param name="DraftRevision">The ID of the revision that is not published, or null if the response has none.</param>
/// <param name="PublishedAt">
/// When the procedure was first published, <see cref="DateTimeOffset.MaxValue"/> if it never was, or null if unknown.
/// </param>
internal sealed record DemarchePublication(string? DraftRevision, DateTimeOffset? PublishedAt)
{
    public static DemarchePublication Unknown { get; } = new(DraftRevision: null, PublishedAt: null);

    /// <remarks>
    /// A procedure that was closed and published again has only the later date, so its revisions count too.
    /// </remarks>
    public static DemarchePublication Read(LenientJsonValue procedure)
    {
        var publications = procedure["revisions"]
            .GetItems()
            .Append(procedure)
            .Select(item => item["datePublication"].GetTime(TimeZoneInfo.Utc));
        var isDraft = procedure["state"].GetText() is "brouillon";
        return new(procedure["draftRevision"]["id"].GetText(), isDraft ? DateTimeOffset.MaxValue : publications.Min());
    }

    public bool IsTest(LenientJsonValue dossier) =>
        PublishedAt == DateTimeOffset.MaxValue
        || (DraftRevision is not null && dossier["demarche"]["revision"]["id"].GetText() == DraftRevision);
}
