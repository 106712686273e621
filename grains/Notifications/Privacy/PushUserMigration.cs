namespace Actors.Notifications;

/// <summary>Adds the users that version 0.1.0 stored only in grain state to <see cref="PushUserStore"/>.</summary>
/// <remarks>Their last activity is unknown, so their retention period starts with the migration.</remarks>
internal sealed class PushUserMigration(
    GrainStateReader states,
    PushUserStore users,
    SettingStore settings,
    TimeProvider time
) : RollingMigration(settings, time, "push-users-migration-started", "push-users-migrated")
{
    protected override Task MigrateAsync(DateTimeOffset now, CancellationToken cancellationToken) =>
        states.CopyAsync<UserState>(
            nameof(PushUserMigration),
            UserState.Name,
            batch =>
                users.AddMissingAsync(
                    batch.Select(stored => GrainKeys.DecodePortalId(stored.Id)),
                    now,
                    cancellationToken
                ),
            cancellationToken
        );
}
