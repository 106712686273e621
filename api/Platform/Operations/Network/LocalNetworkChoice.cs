namespace Actors.Api.Operations;

/// <summary>An administrator's choice to open Actors to the local network, with what phones were given then.</summary>
/// <remarks>It is a file outside the database and the folder <c>https</c>, because backups contain both.</remarks>
/// <param name="Fingerprint">The fingerprint of the certificate authority.</param>
internal sealed record LocalNetworkChoice(string Address, int Port, string Fingerprint)
{
    public const string FileName = "local-network.json";

    /// <summary>Returns the stored choice. A missing or unreadable file leaves the network closed.</summary>
    public static LocalNetworkChoice? Read(DataOptions data)
    {
        try
        {
            var choice = JsonSerializer.Deserialize<LocalNetworkChoice>(File.ReadAllBytes(GetPath(data)));
            return choice is { Address: not null, Fingerprint: not null } ? choice : null;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or JsonException)
        {
            return null;
        }
    }

    public static void Delete(DataOptions data) => File.Delete(GetPath(data));

    public void Write(DataOptions data) => OwnerOnlyFile.Write(GetPath(data), JsonSerializer.Serialize(this));

    private static string GetPath(DataOptions data) => Path.Combine(data.FullPath, FileName);
}
