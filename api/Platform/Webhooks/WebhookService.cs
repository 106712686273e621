using Actors.Webhooks;

namespace Actors.Api.Webhooks;

/// <summary>
/// Manages webhooks for administrators. The audit log records only a webhook's host, because the URL path may contain
/// a secret. For the same reason, an administrator whose access expires does not see the path.
/// </summary>
internal sealed class WebhookService(
    WebhookStore hooks,
    WebhookQueue queue,
    IEnumerable<WebhookEventType> eventTypes,
    IGrainFactory grains,
    WebhookOptions options,
    CampaignLimitValidator limits,
    AccessExpiryService accessExpiry,
    StaffActions actions,
    TimeProvider time
)
{
    public const int MaxOverlapHours = 168;

    private static readonly Problem s_webhookUnknown = new(
        "webhook_unknown",
        404,
        Translatable("This webhook or delivery does not exist. Go back to the list.")
    );

    private static readonly Problem s_nameTaken = new(
        "webhook_exists",
        409,
        Translatable("Another webhook has this name. Choose a different one.")
    );

    private static readonly Problem s_tooManyWebhooks = new(
        "too_many_webhooks",
        409,
        Translatable(
            "The maximum number of webhooks ({limit}) has been reached. Delete one first.",
            WebhookStore.MaxWebhooks
        )
    );

    private static readonly Problem s_urlNotAllowed = new(
        "address_refused",
        400,
        Translatable(
            "Enter a public https address, without a user name or a #. For a host inside "
                + "your network, add it to the setting Webhooks:InternalHosts."
        )
    );

    public async Task<ListPage<WebhookInfo>> ListAsync(
        Caller caller,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, Scopes.Admin);
        var all = await hooks.ListAsync(cancellationToken);
        var isTemporary = await accessExpiry.IsTemporaryAsync(caller, cancellationToken);
        var page = all.Select(hook => isTemporary ? WithoutPath(hook) : hook)
            .Page(query, hook => $"{hook.Name} {hook.Url} {hook.Events}", ("name", hook => hook.Name));
        return new(
            await Task.WhenAll(page.Items.Select(hook => LoadWebhookInfoAsync(hook, cancellationToken))),
            page.Total
        );
    }

    public async Task<WebhookInfo> GetAsync(Caller caller, string id, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, Scopes.Admin);
        var hook = await GetWebhookAsync(id, cancellationToken);
        var isTemporary = await accessExpiry.IsTemporaryAsync(caller, cancellationToken);
        return await LoadWebhookInfoAsync(isTemporary ? WithoutPath(hook) : hook, cancellationToken);
    }

    public async Task<ListPage<WebhookDelivery>> ListDeliveriesAsync(
        Caller caller,
        string id,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var access = actions.Authorize(caller, Scopes.Admin);
        var hook = await GetWebhookAsync(id, cancellationToken);
        await access.RecordReadAsync(PlatformAudit.ListDeliveries, hook.Id);
        return await queue.ListAsync(hook.Id, query, cancellationToken);
    }

    public Task<WebhookSecret> CreateAsync(Caller caller, WebhookBody body, CancellationToken cancellationToken) =>
        actions.RunAsync(
            caller,
            PlatformAudit.CreateWebhook,
            Scopes.Admin,
            GetHost(body),
            async () =>
            {
                await accessExpiry.EnsurePermanentAsync(caller, cancellationToken);
                var blank = new Webhook(
                    Id: RandomNumberGenerator.GetHexString(12, lowercase: true),
                    Name: "",
                    Url: "",
                    Events: "",
                    Email: "",
                    Secret: WebhookSender.CreateSecret(),
                    Site: caller.BaseUrl
                );
                var hook = ValidateAndApply(body, blank, body.Campaigns ?? []);
                await limits.EnsureValidAsync(body.Campaigns ?? [], cancellationToken);
                if (!await hooks.AddAsync(hook, cancellationToken))
                {
                    throw new ProblemException(
                        await IsNameTakenAsync(hook, cancellationToken) ? s_nameTaken : s_tooManyWebhooks
                    );
                }

                // Start the webhook's grain without waiting. If this call fails, WebhookActivator starts the grain
                // within seconds.
                grains.GetWebhookGrain(hook.Id).WakeAsync().Ignore();
                return new WebhookSecret(hook.Id, hook.Secret);
            },
            created => $"{body.Name} ({created.Id}) {GetHost(body)}"
        );

    public Task<WebhookInfo> UpdateAsync(
        Caller caller,
        string id,
        WebhookBody body,
        CancellationToken cancellationToken
    ) =>
        ChangeAsync(
            caller,
            PlatformAudit.UpdateWebhook,
            id,
            async old =>
            {
                var campaigns = body.Campaigns ?? old.GetCampaigns();
                var hook = ValidateAndApply(body, old, campaigns);
                ThrowIfNarrowed(old.GetCampaigns(), campaigns);
                await limits.EnsureValidAsync(campaigns, cancellationToken, accepted: old.GetCampaigns());
                if (await IsNameTakenAsync(hook, cancellationToken))
                {
                    throw new ProblemException(s_nameTaken);
                }

                return await hooks.UpdateAsync(hook, cancellationToken);
            },
            cancellationToken,
            GetHost(body),
            needsPermanentAccess: true
        );

    public Task<WebhookInfo> EnableAsync(Caller caller, string id, CancellationToken cancellationToken) =>
        ChangeAsync(
            caller,
            PlatformAudit.EnableWebhook,
            id,
            hook => hooks.SetEnabledAsync(hook.Id, enabled: true, cancellationToken),
            cancellationToken,
            needsPermanentAccess: true
        );

    public Task<WebhookInfo> DisableAsync(Caller caller, string id, CancellationToken cancellationToken) =>
        ChangeAsync(
            caller,
            PlatformAudit.DisableWebhook,
            id,
            hook => hooks.SetEnabledAsync(hook.Id, enabled: false, cancellationToken),
            cancellationToken
        );

    /// <summary>Replaces a webhook's secret and returns the new one.</summary>
    /// <param name="overlapHours">For how many hours the replaced secret signs events too.</param>
    public async Task<WebhookSecret> ReplaceSecretAsync(
        Caller caller,
        string id,
        int overlapHours,
        CancellationToken cancellationToken
    )
    {
        var secret = WebhookSender.CreateSecret();
        await ChangeAsync(
            caller,
            PlatformAudit.ReplaceWebhookSecret,
            id,
            hook => hooks.SetSecretAsync(hook.Id, secret, GetOverlapEnd(overlapHours), cancellationToken),
            cancellationToken,
            needsPermanentAccess: true
        );
        return new(id, secret);
    }

    public Task<WebhookInfo> TestAsync(Caller caller, string id, CancellationToken cancellationToken) =>
        ChangeAsync(
            caller,
            PlatformAudit.TestWebhook,
            id,
            async hook =>
            {
                var test = WebhookEvent.Create(
                    WebhookEvent.TestType,
                    $"{Guid.NewGuid()}",
                    time.GetUtcNow(),
                    new { hook.Name }
                );
                await queue.AddAsync(hook.Id, [test], cancellationToken);
                // Reset the backoff, which could otherwise delay the test event for hours.
                return await hooks.ResetBackoffAsync(hook.Id, cancellationToken);
            },
            cancellationToken
        );

    public Task<WebhookInfo> ResendAsync(
        Caller caller,
        string id,
        string eventId,
        CancellationToken cancellationToken
    ) =>
        ChangeAsync(
            caller,
            PlatformAudit.ResendDelivery,
            id,
            hook => queue.RequeueOrSkipAsync(hook.Id, eventId, requeue: true, cancellationToken),
            cancellationToken,
            eventId
        );

    public Task<WebhookInfo> SkipAsync(Caller caller, string id, string eventId, CancellationToken cancellationToken) =>
        ChangeAsync(
            caller,
            PlatformAudit.SkipDelivery,
            id,
            hook => queue.RequeueOrSkipAsync(hook.Id, eventId, requeue: false, cancellationToken),
            cancellationToken,
            eventId
        );

    public Task DeleteAsync(Caller caller, string id, CancellationToken cancellationToken) =>
        actions.RunAsync(caller, PlatformAudit.DeleteWebhook, Scopes.Admin, id, async () =>
            await hooks.DeleteAsync((await GetWebhookAsync(id, cancellationToken)).Id, cancellationToken)
        );

    private static string GetHost(WebhookBody body) =>
        Uri.TryCreate(body.Url, UriKind.Absolute, out var url) ? url.Host : "";

    private static Webhook WithoutPath(Webhook hook) =>
        hook with
        {
            Url = $"{new Uri(hook.Url).GetLeftPart(UriPartial.Authority)}/…",
        };

    /// <summary>
    /// Rejects a narrower limit. The webhook's queue and history would still hold the events of the other campaigns,
    /// and could be sent to a receiver that must not see them.
    /// </summary>
    private static void ThrowIfNarrowed(IReadOnlyList<string> current, IReadOnlyList<string> requested)
    {
        if (requested.Count > 0 && (current.Count == 0 || current.Except(requested).Any()))
        {
            throw ProblemException.ForField(
                "campaigns",
                Translatable("An existing webhook cannot be limited to fewer events. Create a new webhook instead.")
            );
        }
    }

    private DateTimeOffset? GetOverlapEnd(int hours)
    {
        if (hours is < 0 or > MaxOverlapHours)
        {
            throw ProblemException.ForField(
                "overlapHours",
                Translatable("The overlap must be between 0 and {max} hours.", MaxOverlapHours)
            );
        }

        return hours == 0 ? null : time.GetUtcNow().AddHours(hours);
    }

    private Webhook ValidateAndApply(WebhookBody body, Webhook hook, IReadOnlyList<string> campaigns)
    {
        ProblemException.ThrowIfInvalid(body);
        if (body.Events.Count == 0)
        {
            throw ProblemException.ForField("events", Translatable("Choose at least one event."));
        }

        var knownTypes = eventTypes.Select(type => type.Name).ToList();
        if (body.Events.Except(knownTypes).Any())
        {
            throw ProblemException.ForField(
                "events",
                Translatable("'events' must contain only {types}.", string.Join(", ", knownTypes))
            );
        }

        if (campaigns.Count > 0 && eventTypes.Any(type => !type.CanBeLimited && body.Events.Contains(type.Name)))
        {
            throw ProblemException.ForField(
                "events",
                Translatable(
                    "A webhook that is limited to events can report only tickets, check-ins and conflicts (tally.*)."
                )
            );
        }

        if (!MailAddresses.IsValid(body.Email))
        {
            throw ProblemException.ForField("email", Translatable("Enter one email address, such as it@example.org."));
        }

        if (!options.IsUrlAllowed(body.Url))
        {
            throw ProblemException.ForField("url", s_urlNotAllowed.Title, s_urlNotAllowed);
        }

        return hook with
        {
            Name = body.Name.Trim(),
            Url = body.Url.Trim(),
            Events = Webhook.FormatEvents(knownTypes.Intersect(body.Events), campaigns),
            Email = body.Email,
        };
    }

    private Task<WebhookInfo> ChangeAsync(
        Caller caller,
        AuditAction action,
        string id,
        Func<Webhook, Task<bool>> change,
        CancellationToken cancellationToken,
        string? auditSubject = null,
        bool needsPermanentAccess = false
    ) => actions.RunAsync(caller, action, Scopes.Admin, auditSubject ?? id, async () =>
        {
            if (needsPermanentAccess)
            {
                await accessExpiry.EnsurePermanentAsync(caller, cancellationToken);
            }

            var hook = await GetWebhookAsync(id, cancellationToken);
            if (!await change(hook))
            {
                throw new ProblemException(s_webhookUnknown);
            }

            return await GetAsync(caller, id, cancellationToken);
        });

    private async Task<bool> IsNameTakenAsync(Webhook hook, CancellationToken cancellationToken) =>
        (await hooks.ListAsync(cancellationToken)).Any(other => other.Name == hook.Name && other.Id != hook.Id);

    private async Task<Webhook> GetWebhookAsync(string id, CancellationToken cancellationToken) =>
        await hooks.FindAsync(id, cancellationToken) ?? throw new ProblemException(s_webhookUnknown);

    private async Task<WebhookInfo> LoadWebhookInfoAsync(Webhook hook, CancellationToken cancellationToken) =>
        new(
            hook.Id,
            hook.Name,
            hook.Url,
            hook.GetEventTypes(),
            hook.Email,
            hook.Enabled,
            hook.Failures,
            hook.RetryAt,
            await queue.CountWaitingAsync(hook.Id, cancellationToken),
            (await queue.ReadWaitingAsync(hook.Id, limit: 1, cancellationToken)).FirstOrDefault(),
            hook.GetCampaigns()
        );
}
