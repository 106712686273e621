namespace Actors.Notifications;

/// <summary>Lists a user as active, so that retention finds the user's state, and deletes both together.</summary>
internal sealed class UserRegistration(
    IPersistentState<UserState> state,
    IGrainBase grain,
    string userId,
    PushUserStore users,
    TimeProvider time
)
{
    private DateTimeOffset _activityRecordedAt = DateTimeOffset.MinValue;

    /// <summary>Lists the user as active. Call it before creating state, so that retention finds the state.</summary>
    public async Task RecordActivityAsync()
    {
        var now = time.GetUtcNow();
        if ((now - _activityRecordedAt).Duration() >= NotificationRetention.ActivityPrecision)
        {
            await users.RecordActivityAsync(userId, now, CancellationToken.None);
            _activityRecordedAt = now;
        }
    }

    public async Task RecordActivityIfStoredAsync()
    {
        if (state.RecordExists)
        {
            await RecordActivityAsync();
        }
    }

    /// <summary>Deletes the state's row, whose key holds the user ID, and then the rows that list the user.</summary>
    public async Task DeleteStateAsync()
    {
        _activityRecordedAt = DateTimeOffset.MinValue;
        if (state.RecordExists)
        {
            await grain.WriteOrDeactivateAsync(async () =>
            {
                await state.ClearStateAsync();

                // Reload, so that the activation continues with an empty state and no version.
                await state.ReadStateAsync();
            });
        }

        await users.DeleteAsync(userId, CancellationToken.None);
    }
}
