namespace Actors.Tallying.Doors;

/// <summary>In the scan log, each check-in list of a shop appears as a reader. It has no state and no link.</summary>
internal static class ShopReaders
{
    public const string Name = "pretix";

    /// <summary>Marks these IDs, so that the scans of a list that was followed earlier are recognised too.</summary>
    private static ReadOnlySpan<byte> Prefix => "shop\0\0"u8;

    public static Guid GetId(string campaign, string source, string listId)
    {
        var id = HashedUuid.Create(Encoding.UTF8.GetBytes($"{campaign} {source} {listId}"));
        var bytes = id.ToByteArray(bigEndian: true);
        Prefix.CopyTo(bytes);
        return new Guid(bytes, bigEndian: true);
    }

    public static bool IsShop(Guid reader) => reader.ToByteArray(bigEndian: true).AsSpan().StartsWith(Prefix);
}
