namespace Actors.Api.Tallying.Doors;

/// <summary>The link that opens a reader on a phone.</summary>
/// <param name="Id">The reader's public ID.</param>
/// <param name="Url">The reader page. It ends with the reader's secret, and anyone with it can scan.</param>
public sealed record ReaderLink(Guid Id, string Name, string Url)
{
    internal static ReaderLink From(Caller caller, ReaderInfo reader) =>
        new(ReaderRules.GetPublicId(reader.Id), reader.Name, GetUrl(caller, reader.Campaign, reader.Id));

    internal static string GetUrl(Caller caller, string campaign, Guid reader) =>
        $"{caller.BaseUrl}/qrcode/{campaign}/open-reader/{reader}";
}
