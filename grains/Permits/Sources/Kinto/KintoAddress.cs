namespace Actors.Permits;

/// <summary>Interprets the configured address of a Kinto server.</summary>
internal static class KintoAddress
{
    /// <param name="address">The URL of the bucket, its collections, the collection of dossiers or its records.</param>
    public static string GetRecordsUrl(Uri address)
    {
        var url = address.AbsoluteUri.TrimEnd('/');
        return url.Split('/') switch
        {
            [.., "collections", "dossiers", "records"] => url,
            [.., "collections", "dossiers"] => $"{url}/records",
            [.., "buckets", _] => $"{url}/collections/dossiers/records",
            _ => $"{url}/dossiers/records",
        };
    }
}
