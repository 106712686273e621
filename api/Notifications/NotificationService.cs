using System.Buffers.Text;
using System.Runtime.CompilerServices;

namespace Actors.Api.Notifications;

/// <summary>What a portal's programs and the staff do: messages, groups of users, push services.</summary>
internal sealed class NotificationService(
    IGrainFactory grains,
    DeliveryStore deliveries,
    UserTokens tokens,
    IOptions<PushOptions> options,
    TimeProvider time,
    AuditTrail audit,
    TokenService apiTokens,
    IServiceProvider services
)
{
    private const int KeyBytes = 24;
    private const int MaxWaiting = 1_000;

    /// <summary>Makes a short-lived token for a user's pages.</summary>
    public async Task<UserTokenBody> CreateUserTokenAsync(
        Caller caller,
        string user,
        CancellationToken cancellationToken
    )
    {
        caller.Needs(Scopes.PushUser);
        if (PersonalPrinter.IsUser(user))
        {
            throw new ProblemException(
                Problem.Invalid,
                $"Ids that begin with '{PersonalPrinter.UserPrefix}' are those of personal printers."
            );
        }

        await audit.AddAccessAsync(caller.WithoutPath());
        var origin = await apiTokens.GetOriginAsync(caller, cancellationToken);
        var expires = origin.Limit(time.GetUtcNow() + options.Value.UserTokenLifetime);
        return new UserTokenBody(await tokens.ForUserAsync(user, expires, cancellationToken), expires);
    }

    /// <summary>Notifies a user, users or a group; the same id, or the same key of the same caller, is the same message.</summary>
    /// <param name="key">The caller's Idempotency-Key, or empty.</param>
    /// <returns>The message's id.</returns>
    public Task<string> SendAsync(Caller caller, NewNotification message, SendMessage command, string key) =>
        audit.DoRoutineAsync(
            caller,
            Scopes.PushSend,
            message.Group is { } group ? $"group {group}" : $"user {message.User}",
            async () =>
            {
                if (Bodies.WrongOf(message, services) is { } wrong)
                {
                    throw new ProblemException(Problem.Invalid, wrong);
                }

                var id = message.Id
                    ?? (
                        key.Length > 0
                            ? Base64Url.EncodeToString(
                                SHA256.HashData(Encoding.UTF8.GetBytes($"{caller.Id}\n{key}")).AsSpan(0, KeyBytes)
                            )
                            : Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(KeyBytes))
                    );
                return await grains.GetMessageGrain(id).SendAsync(command) is SendStatus.NotUnique
                    ? throw new ProblemException(PushProblems.NotUnique)
                    : id;
            }
        );

    /// <summary>How a message, or one of its notifications, stands.</summary>
    public async Task<(MessageInfo Message, ImmutableArray<DeliveryInfo> Deliveries)> GetAsync(Caller caller, string id)
    {
        caller.Needs(Scopes.PushSend);
        return
            Ids.IsNotification(id)
            && grains.GetMessageGrain(NotificationIds.MessageOf(id)) is var message
            && await message.GetAsync() is { } found
            ? (found, await message.GetDeliveriesAsync(id))
            : throw new ProblemException(PushProblems.NotificationUnknown);
    }

    public Task<int> ReplaceGroupAsync(Caller caller, string? group, GroupMembers users) =>
        ChangeGroupAsync(caller, group, users, grain => grain.ReplaceAsync(users.Members));

    public Task<int> AddToGroupAsync(Caller caller, string? group, GroupMembers users) =>
        ChangeGroupAsync(caller, group, users, grain => grain.AddAsync(users.Members));

    public Task<int> RemoveFromGroupAsync(Caller caller, string? group, GroupMembers users) =>
        ChangeGroupAsync(caller, group, users, grain => grain.RemoveAsync(users.Members));

    /// <summary>Members of a group in the order of their ids.</summary>
    public async Task<GroupPage> ListGroupAsync(Caller caller, string group, string? after, int limit)
    {
        caller.Needs(Scopes.PushSend);
        await audit.AddAccessAsync(caller, subject: group);
        return await grains.GetGroupGrain(group).ListAsync(after, limit);
    }

    /// <summary>What waits for the push services, and what they answered in the last hours.</summary>
    public async Task<(ImmutableArray<QueueLength> Waiting, ImmutableArray<PushAnswers> Answers)> ReadServicesAsync(
        Caller caller,
        int hours,
        CancellationToken cancellationToken
    )
    {
        caller.Needs(Scopes.ConsoleRead);
        var waiting = await deliveries.LengthsAsync(time.GetUtcNow(), MaxWaiting, cancellationToken);
        // the hour that is under way, and so many before it
        return (
            waiting,
            await grains.GetPushStatisticsGrain().ReadAsync(time.GetUtcNow() - TimeSpan.FromHours(hours + 1))
        );
    }

    /// <summary>Changes a group, and says how many members it has then.</summary>
    private Task<int> ChangeGroupAsync(
        Caller caller,
        string? group,
        GroupMembers users,
        Func<IGroupGrain, Task> change,
        [CallerMemberName] string action = ""
    ) =>
        audit.DoRoutineAsync(
            caller,
            Scopes.PushSend,
            $"{group}: {(users.Users is [var only] ? only : $"{users.Users.Count} users")}",
            async () =>
            {
                ProblemException.ThrowIfInvalid(users);
                var grain = grains.GetGroupGrain(Ids.Checked(group));
                await change(grain);
                return (await grain.ListAsync(after: null, 1)).Count;
            },
            action
        );
}
