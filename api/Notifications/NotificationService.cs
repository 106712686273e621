using System.Buffers.Text;
using Actors.Api.Repeats;

namespace Actors.Api.Notifications;

/// <summary>The operations for portals and staff: user tokens, messages, groups and push service statistics.</summary>
internal sealed class NotificationService(
    IGrainFactory grains,
    DeliveryReader deliveries,
    PushHistory history,
    PushDirectory directory,
    MessageSchedule schedule,
    ScheduledMessageStore scheduled,
    SeriesReader continuations,
    TopicStore topics,
    UserTokens tokens,
    IOptions<PushOptions> options,
    PublicOptions publicOptions,
    StaffActions actions,
    TimeProvider time,
    AccessExpiryService accessExpiry,
    IServiceProvider services
)
{
    private const int MessageIdBytes = 24;
    private const int MaxListedServices = 1_000;

    private static readonly LocalizableText s_noDate = Translatable("No date matches these choices.");

    /// <summary>Creates a short-lived token that lets a user's browser manage their notifications.</summary>
    public async Task<UserTokenResponse> CreateUserTokenAsync(
        Caller caller,
        string user,
        CancellationToken cancellationToken
    )
    {
        var access = actions.Authorize(caller.WithoutPath(), PushScopes.User);
        if (ReservedUserIds.IsReserved(user))
        {
            throw ProblemException.ForField(
                "id",
                Translatable(
                    "Ids that begin with '{prefix}' are reserved for personal printers.",
                    ReservedUserIds.Prefix
                )
            );
        }

        await access.RecordReadAsync(PushAudit.CreateUserToken);
        var origin = await accessExpiry.GetOriginAsync(caller, cancellationToken);
        var expires = origin.LimitExpiry(time.GetUtcNow() + options.Value.UserTokenLifetime);
        return new UserTokenResponse(await tokens.CreateUserTokenAsync(user, expires, cancellationToken), expires);
    }

    /// <summary>
    /// Sends a message to users, a group, a topic or everyone. A retry with the same message ID does not send the
    /// message twice. If the request has no ID, one is derived from the caller and the idempotency key.
    /// </summary>
    /// <param name="key">The Idempotency-Key header, or an empty string.</param>
    /// <returns>The message id.</returns>
    public Task<string> SendAsync(Caller caller, NewNotification message, SendMessage command, string key) =>
        WriteAsync(caller, PushAudit.SendNotification, message, async author =>
        {
            var id = message.Id ?? CreateMessageId(caller, key);
            var status = await grains.GetMessageGrain(id).SendAsync(command with { Author = author });
            return status is SendStatus.NotUnique ? throw new ProblemException(PushProblems.MessageIdInUse) : id;
        });

    /// <summary>Replaces the content, times and recipients of a scheduled message.</summary>
    public Task ReplaceNotificationAsync(Caller caller, string id, NewNotification message, SendMessage command) =>
        WriteAsync(caller.WithoutPath(), PushAudit.EditNotification, message, async _ =>
        {
            if (message.Id is not null && message.Id != id)
            {
                throw ProblemException.ForField("id", Translatable("The id must be the one in the path."));
            }

            await ChangeScheduledAsync(id, () => scheduled.TryReplaceAsync(id, command, CancellationToken.None));
            await grains.GetMessageGrain(id).WakeAsync();
            return id;
        });

    /// <summary>Cancels a scheduled message, so that no one gets it.</summary>
    public Task CancelNotificationAsync(Caller caller, string id) =>
        actions.RunRoutineAsync(
            caller.WithoutPath(),
            PushAudit.StopNotification,
            PushScopes.Send,
            PushHistory.GetMessageReference(id),
            async () =>
            {
                await ChangeScheduledAsync(id, () => scheduled.TryCancelAsync(id, CancellationToken.None));
                return id;
            }
        );

    /// <summary>Schedules a message for each date of a rule. A retry with the same key adds nothing.</summary>
    /// <param name="extendedSeries">The series whose rule this one replaces, or null for a new one.</param>
    /// <returns>The ID of the series.</returns>
    public Task<string> RepeatNotificationAsync(
        Caller caller,
        NewNotification message,
        RepeatDraft dates,
        string? extendedSeries,
        string key
    ) => WriteAsync(caller, PushAudit.RepeatNotification, message, async author =>
        {
            var rule = dates.ToRule(publicOptions.Zone) ?? throw new ProblemException(Problem.Invalid, s_noDate);
            var secret = CreateMessageId(caller, key);
            var series = extendedSeries ?? PushHistory.GetMessageReference(secret);
            var plan = new SeriesPlan(rule, await EnsureCanScheduleAsync(rule.Generate(), extendedSeries));
            return await AddDatesAsync(series, secret, message.ToCommand() with { Author = author }, plan);
        });

    /// <summary>Schedules a message for the future dates that its series would have with a later last day.</summary>
    /// <returns>The ID of the series.</returns>
    public Task<string> ExtendNotificationSeriesAsync(
        Caller caller,
        NewNotification message,
        SeriesExtension extension,
        string key
    ) => WriteAsync(caller, PushAudit.ExtendNotificationSeries, message, async author =>
        {
            var known = await continuations.ReadAsync(extension.SeriesId, CancellationToken.None);
            var series = known.Series ?? throw new ProblemException(Problem.Invalid, s_noDate);
            var rule = series.Rule.LeaveOut(extension.Except);
            var dates = rule.GenerateAfter(series.LastOriginal, extension.LastDay, time.GetUtcNow());
            var plan = new SeriesPlan(rule, await EnsureCanScheduleAsync(dates, extension.SeriesId))
            {
                ContinuesRule = known.IsStored,
                Expires = series.Expires,
            };

            // Staff do not see the link of a message to one user, so leaving it empty keeps it.
            var command = message.ToCommand() with { Author = author };
            var link = command.Content.Url
                ?? (command.User == known.Last.User && command.User is not null ? series.Content?.Url : null);
            command = command with { Content = command.Content with { Url = link } };
            return await AddDatesAsync(extension.SeriesId, CreateMessageId(caller, key), command, plan);
        });

    /// <summary>
    /// Returns a message's progress and one recipient's deliveries. <paramref name="id"/> is a message ID or a
    /// notification ID.
    /// </summary>
    public async Task<MessageProgressResponse> GetMessageProgressAsync(
        Caller caller,
        string id,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, PushScopes.Send);
        if (!NotificationIds.IsValid(id))
        {
            throw new ProblemException(PushProblems.NotificationUnknown);
        }

        var messageId = NotificationIds.GetMessageId(id);
        var report = await history.FindMessageAsync(PushHistory.GetMessageReference(messageId), cancellationToken)
            ?? throw new ProblemException(PushProblems.NotificationUnknown);
        var grain = grains.GetMessageGrain(messageId);
        var message = await grain.GetAsync() ?? throw new ProblemException(PushProblems.NotificationUnknown);
        return MessageProgressResponse.Create(id, message, report.Message, await grain.GetDeliveriesAsync(id));
    }

    public Task<ListedGroup> ReplaceGroupAsync(Caller caller, string group, GroupMembersRequest users) =>
        ChangeGroupAsync(caller, PushAudit.ChangeGroup, group, users, grain =>
            grain.ReplaceMembersAsync(users.DistinctUsers)
        );

    /// <summary>
    /// Empties a group and ends its scheduled messages. Merely emptying it keeps them, because a portal may refill it.
    /// </summary>
    public Task DeleteGroupAsync(Caller caller, string group) =>
        ChangeGroupAsync(caller, PushAudit.ChangeGroup, group, new([]), async grain =>
        {
            await schedule.EndForGroupAsync(group, CancellationToken.None);
            await grain.ReplaceMembersAsync([]);
        });

    public Task<ListedGroup> AddToGroupAsync(Caller caller, string group, GroupMembersRequest users) =>
        ChangeGroupAsync(caller, PushAudit.AddToGroup, group, users, grain =>
            grain.AddMembersAsync(users.DistinctUsers)
        );

    public Task<ListedGroup> RemoveFromGroupAsync(Caller caller, string group, GroupMembersRequest users) =>
        ChangeGroupAsync(caller, PushAudit.RemoveFromGroup, group, users, grain =>
            grain.RemoveMembersAsync(users.DistinctUsers)
        );

    /// <summary>Returns a page of a group's members. Both senders and staff may read them.</summary>
    public async Task<ListPage<GroupMembership>> ListGroupAsync(
        Caller caller,
        string? group,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var access = actions.Authorize(
            caller,
            caller.HasScope(PushScopes.Manage) ? PushScopes.Manage : PushScopes.Send
        );
        var id = Ids.EnsureValid(group);
        var members = await directory.ListMembersAsync(id, query, cancellationToken);
        await access.RecordReadAsync(PushAudit.ListGroup, subject: PushAuditSubjects.Group(id));
        return members;
    }

    /// <summary>
    /// Returns each push service's backlog, and its response statistics for the last <paramref name="hours"/> hours.
    /// </summary>
    public async Task<(
        ImmutableArray<QueueLength> Waiting,
        ImmutableArray<PushResponseStats> Answers
    )> GetPushServiceStatisticsAsync(Caller caller, int hours, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, Scopes.ConsoleRead);
        var waiting = await deliveries.ListQueueLengthsAsync(time.GetUtcNow(), MaxListedServices, cancellationToken);

        // Include the current partial hour in addition to the requested full hours.
        var since = time.GetUtcNow() - TimeSpan.FromHours(hours + 1);
        return (waiting, await grains.GetPushStatisticsGrain().ReadAsync(since));
    }

    /// <summary>Derives a message id from the idempotency key, or generates a random id if the key is empty.</summary>
    private static string CreateMessageId(Caller caller, string key)
    {
        if (key.Length == 0)
        {
            return Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(MessageIdBytes));
        }

        var hash = SHA256.HashData(Encoding.UTF8.GetBytes($"{caller.Id}\n{key}"));
        return Base64Url.EncodeToString(hash.AsSpan(0, MessageIdBytes));
    }

    private static AuditDetails Describe(GroupMembersRequest members) =>
        members.Users is [var only] ? PushAuditSubjects.User(only ?? "") : PushAuditWords.Users(members.Users.Count);

    private async Task ChangeScheduledAsync(string id, Func<Task<bool>> tryChange)
    {
        if (await history.FindMessageAsync(PushHistory.GetMessageReference(id), CancellationToken.None) is null)
        {
            throw new ProblemException(PushProblems.NotificationUnknown);
        }

        if (!await tryChange())
        {
            throw new ProblemException(PushProblems.NotificationNotScheduled);
        }
    }

    private async Task<string> AddDatesAsync(string series, string secret, SendMessage command, SeriesPlan plan)
    {
        await schedule.AddDatesAsync(series, secret, command, plan, CancellationToken.None);

        // Nothing is added if the topic has just been removed.
        var count = await schedule.CountDatesAsync(series, plan.Dates[0].Times.From, CancellationToken.None);
        return count > 0 ? series : throw new ProblemException(PushProblems.TopicUnknown);
    }

    private async Task<ImmutableArray<RepeatDate>> EnsureCanScheduleAsync(RepeatResult result, string? extendedSeries)
    {
        var existing = extendedSeries is null
            ? null
            : await history.ListUpcomingAsync(extendedSeries, new(Limit: 1), CancellationToken.None);
        if (
            result.Problem is RepeatProblem.TooMany
            || (existing?.Total ?? 0) + result.Dates.Length > MessageSchedule.MaxDates
        )
        {
            throw new ProblemException(
                Problem.Invalid,
                Translatable("This series is too long. Choose an earlier last day, and extend it later.")
            );
        }

        if (result.Dates.IsEmpty)
        {
            throw new ProblemException(Problem.Invalid, s_noDate);
        }

        return result.Dates[0].Times.From > time.GetUtcNow()
            ? result.Dates
            : throw new ProblemException(Problem.Invalid, Translatable("The first date is in the past."));
    }

    /// <summary>Authorizes, validates and audits the writing of a message.</summary>
    private async Task<string> WriteAsync(
        Caller caller,
        AuditAction action,
        NewNotification message,
        Func<NotificationAuthor?, Task<string>> store
    )
    {
        var topic = message.TopicId is null ? null : await topics.FindAsync(message.TopicId, CancellationToken.None);
        return await actions.RunRoutineAsync(
            caller,
            action,
            PushScopes.Send,
            message switch
            {
                { Everyone: true } => PushAuditWords.Everyone,
                { TopicId: { } topicId } => PushAuditWords.Topic + $" {topic?.Name ?? topicId}",
                { Group: { } group } => PushAuditWords.Group + " " + PushAuditSubjects.Group(group),
                _ => PushAuditWords.User + " " + PushAuditSubjects.User(message.User ?? ""),
            },
            async () =>
            {
                if (RequestBodies.GetValidationError(message, services) is { } error)
                {
                    throw ProblemException.ForField(ProblemException.WholeBody, error);
                }

                if (message.TopicId is not null && topic is null)
                {
                    throw ProblemException.ForField("topicId", Translatable("There is no such topic."));
                }

                return await store(caller.IsConsole ? new NotificationAuthor(caller.Id, caller.Name) : null);
            }
        );
    }

    /// <summary>Applies a change to a group and returns it with its new member count.</summary>
    private Task<ListedGroup> ChangeGroupAsync(
        Caller caller,
        AuditAction action,
        string group,
        GroupMembersRequest users,
        Func<IGroupGrain, Task> change
    ) =>
        actions.RunRoutineAsync(
            caller,
            action,
            PushScopes.Send,
            AuditDetails.Join(": ", [PushAuditSubjects.Group(group), Describe(users)]),
            async () =>
            {
                ProblemException.ThrowIfInvalid(users);
                var id = Ids.EnsureValid(group);
                var grain = grains.GetGroupGrain(id);
                await change(grain);
                return new ListedGroup(id, await grain.CountMembersAsync());
            }
        );
}
