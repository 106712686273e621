namespace Actors.Notifications;

/// <summary>Removes a user's personal data. It is a second interface of <see cref="IUserGrain"/>.</summary>
[Alias("actors.notifications.user-admin"), Orleans.CodeGeneration.Version(1)]
public interface IUserAdminGrain : IGrainWithStringKey
{
    /// <summary>
    /// Deletes the user's devices and preferences, and a batch of their notifications and deliveries. Remove the user
    /// from groups and messages first.
    /// </summary>
    /// <returns>True if nothing is left, or false if the method must be called again.</returns>
    [Alias("erase"), Idempotent]
    Task<bool> EraseAsync();

    /// <summary>Deletes the user's devices and preferences, unless the user has been active since the cutoff.</summary>
    [Alias("expire"), Idempotent]
    Task ExpireAsync(DateTimeOffset cutoff);
}
