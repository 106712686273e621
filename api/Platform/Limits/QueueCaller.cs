using System.Net;

namespace Actors.Api.Limits;

/// <summary>Identifies a caller in a <see cref="FairQueue"/>.</summary>
/// <param name="Path">The groups to which the caller belongs, widest first. The last element is the caller.</param>
public sealed record QueueCaller(params ImmutableArray<string> Path)
{
    /// <summary>
    /// Identifies a caller without a credential. All of them form one group, so that no number of IP addresses can
    /// displace a caller who is known.
    /// </summary>
    public static QueueCaller ForAddress(IPAddress? address) => new(["anonymous", .. ClientNetworks.List(address)]);

    /// <param name="id">The ID of a staff account or a token.</param>
    public static QueueCaller ForAccount(string id) => new("account", id);

    public static QueueCaller ForRequest(HttpContext http) =>
        Caller.GetId(http.User) is { } id ? ForAccount(id) : ForAddress(http.Connection.RemoteIpAddress);
}
