namespace Actors.Api.Operations;

/// <summary>Lets administrators open Actors to the local network, and close it again.</summary>
internal sealed class LocalNetworkService(LocalNetwork network, AccessExpiryService accessExpiry, StaffActions actions)
{
    /// <summary>The choice outlives the caller's access, so only a permanent administrator may make it.</summary>
    /// <param name="address">
    /// One of this machine's addresses, whose subnet replaces the chosen one. Null never changes the subnet.
    /// </param>
    public Task OpenAsync(Caller caller, string? address = null) =>
        actions.RunAsync(
            caller,
            PlatformAudit.OpenLocalNetwork,
            Scopes.Admin,
            "",
            async () =>
            {
                await accessExpiry.EnsurePermanentAsync(caller, CancellationToken.None);
                return await network.OpenAsync(address);
            },
            choice => $"{choice.Address}:{choice.Port} ({choice.Subnet})"
        );

    public Task CloseAsync(Caller caller) =>
        actions.RunAsync(caller, PlatformAudit.CloseLocalNetwork, Scopes.Admin, "", async () =>
        {
            await network.CloseAsync();
            return true;
        });
}
