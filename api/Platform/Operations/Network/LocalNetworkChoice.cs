using System.Net;
using System.Text.Json.Serialization;

namespace Actors.Api.Operations;

/// <summary>An administrator's choice to open Actors to one subnet, with what phones were given then.</summary>
/// <remarks>It is a file outside the database and the folder <c>https</c>, because backups contain both.</remarks>
/// <param name="Fingerprint">The fingerprint of the certificate authority.</param>
/// <param name="PrefixLength">The length of the subnet's prefix. The default is that of most Wi-Fi networks.</param>
internal sealed record LocalNetworkChoice(string Address, int Port, string Fingerprint, int PrefixLength = 24)
{
    public const string FileName = "local-network.json";

    [JsonIgnore]
    public IPNetwork Subnet => new(IPAddress.Parse(Address), PrefixLength);

    /// <summary>Returns the stored choice. A missing or unreadable file leaves the network closed.</summary>
    public static LocalNetworkChoice? Read(DataOptions data)
    {
        try
        {
            var choice = JsonSerializer.Deserialize<LocalNetworkChoice>(File.ReadAllBytes(GetPath(data)));
            var isComplete = choice is { Fingerprint: not null, PrefixLength: > 0 and < 32 };
            return isComplete && IPAddress.TryParse(choice!.Address, out _) ? choice : null;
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
