using System.Collections.Concurrent;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.SignalR;
using Route = Actors.ApiKit.Route;

namespace Actors.Platform.Tests.Auth;

/// <summary>
/// Checks the authorization of every route and hub method for every kind of caller. Routes and hub methods are
/// discovered at run time, so adding one without a row in <see cref="AccessRuleTable"/> fails the tests.
/// </summary>
public sealed class AccessTests(AccessTests.ApiWithoutRateLimits api) : IClassFixture<AccessTests.ApiWithoutRateLimits>
{
    /// <summary>
    /// The access rule of each route and hub method. On console pages, the caller is signed in with their token.
    /// <list type="bullet">
    /// <item><c>anyone</c>: no credential, or only a credential in the path, such as a PIN.</item>
    /// <item><c>token</c>: any API token.</item>
    /// <item><c>account</c>: only the session of a staff account. <see cref="AccountTests"/> covers those.</item>
    /// <item><c>user</c>: a user token.</item>
    /// <item><c>reader</c>: any reader link. It gives access only to its own campaign.</item>
    /// <item><c>own reader</c>: a reader link of the campaign in the path.</item>
    /// <item>Otherwise, scopes. Any one is enough unless they are joined by +. <c>admin</c> grants them all.</item>
    /// </list>
    /// A caller who is limited to a campaign must be admitted if the path names that campaign, and refused otherwise.
    /// Declare an exception with a suffix: <c>@any</c> for a list that shows only the caller's campaigns, or
    /// <c>@all</c> for a route that needs the scope for all campaigns although its path names one.
    /// </summary>
    internal const string AccessRuleTable = """
        anyone                    GET    /
        token                     GET    /_framework/opaque-redirect
        print.terminal.service    POST   /admin/reboot
        print.terminal.service    POST   /admin/update
        permits.admin             DELETE /api/20190501/alerts
        permits.read              GET    /api/20190501/alerts/download
        permits.admin             POST   /api/20190501/alerts/sync-all
        permits.admin             POST   /api/20190501/monthly-reports/sync-all
        permits.read              GET    /api/20190501/monthly-reports/{year}/{month}/{group}/download
        permits.read              GET    /api/alerts
        permits.read              GET    /api/alerts/search
        permits.write             PATCH  /api/alerts/{key}/{code:int}
        audit.read                GET    /api/audit
        audit.read                GET    /api/audit/search
        tally.read@any            GET    /api/campaigns
        tally.admin               POST   /api/campaigns
        tally.read                GET    /api/campaigns/{slug}/
        tally.admin               PUT    /api/campaigns/{slug}/
        tally.read                GET    /api/campaigns/{slug}/attendance
        tally.read                GET    /api/campaigns/{slug}/attendance.csv
        tally.read                GET    /api/campaigns/{slug}/attendance.xlsx
        tally.read                GET    /api/campaigns/{slug}/certificates
        tally.write               POST   /api/campaigns/{slug}/certificates
        tally.read                GET    /api/campaigns/{slug}/certificates/{uuid}
        tally.read                GET    /api/campaigns/{slug}/certificates/{uuid}/admission
        tally.write               PATCH  /api/campaigns/{slug}/certificates/{uuid}
        tally.write tally.desk    POST   /api/campaigns/{slug}/certificates/{uuid}/check-in
        tally.write tally.desk    POST   /api/campaigns/{slug}/certificates/{uuid}/check-out
        tally.admin               GET    /api/campaigns/{slug}/certificates/{uuid}/erasure
        tally.admin               POST   /api/campaigns/{slug}/certificates/{uuid}/erasure
        tally.write               POST   /api/campaigns/{slug}/certificates/{uuid}/replace
        tally.write               POST   /api/campaigns/{slug}/certificates/{uuid}/transfer
        tally.write               POST   /api/campaigns/{slug}/certificates/{uuid}/revoke
        tally.read                GET    /api/campaigns/{slug}/certificates/{uuid}/scans
        tally.write               POST   /api/campaigns/{slug}/certificates/{uuid}/scans/{eventId}/undo
        tally.write               GET    /api/campaigns/{slug}/check-out
        tally.write               POST   /api/campaigns/{slug}/check-out
        tally.write               GET    /api/campaigns/{slug}/codes.pdf
        tally.read                GET    /api/campaigns/{slug}/conflicts
        tally.read                GET    /api/campaigns/{slug}/conflicts/open
        tally.write               POST   /api/campaigns/{slug}/conflicts/{eventId}/resolve
        tally.desk                POST   /api/campaigns/{slug}/desk/search
        tally.read                GET    /api/campaigns/{slug}/events
        tally.write               GET    /api/campaigns/{slug}/import
        tally.write               POST   /api/campaigns/{slug}/import
        tally.admin               POST   /api/campaigns/{slug}/anonymise
        tally.admin               PUT    /api/campaigns/{slug}/archive
        tally.admin@all           POST   /api/campaigns/{slug}/copy
        tally.admin               POST   /api/campaigns/{slug}/delete
        tally.read                GET    /api/campaigns/{slug}/lifecycle
        tally.admin               PUT    /api/campaigns/{slug}/postponement
        anyone                    GET    /api/campaigns/{slug}/keys
        tally.admin               POST   /api/campaigns/{slug}/keys
        tally.write               DELETE /api/campaigns/{slug}/mailing
        tally.write               GET    /api/campaigns/{slug}/mailing
        tally.write               POST   /api/campaigns/{slug}/mailing
        tally.write               PUT    /api/campaigns/{slug}/mailing/message
        tally.write               POST   /api/campaigns/{slug}/mailing/preview
        tally.write               POST   /api/campaigns/{slug}/mailing/test
        tally.write               GET    /api/campaigns/{slug}/mails
        tally.write               POST   /api/campaigns/{slug}/mails/{uuid}
        tally.read                GET    /api/campaigns/{slug}/metadata-names
        tally.read tally.desk     GET    /api/campaigns/{slug}/badge-printers
        tally.write tally.desk    POST   /api/campaigns/{slug}/certificates/{uuid}/badge
        tally.write               DELETE /api/campaigns/{slug}/readers/{readerId}/badge-printer
        tally.write+print.terminal.service PUT /api/campaigns/{slug}/readers/{readerId}/badge-printer
        tally.read                GET    /api/campaigns/{slug}/presets
        tally.admin               POST   /api/campaigns/{slug}/presets/{preset}
        tally.read                GET    /api/campaigns/{slug}/readers
        tally.write               POST   /api/campaigns/{slug}/readers
        tally.write               PUT    /api/campaigns/{slug}/readers/{readerId}/
        tally.write               POST   /api/campaigns/{slug}/readers/{readerId}/end
        tally.write               GET    /api/campaigns/{slug}/readers/{readerId}/link
        tally.write               POST   /api/campaigns/{slug}/readers/{readerId}/reopen
        tally.write               POST   /api/campaigns/{slug}/readers/{readerId}/replace
        tally.write               DELETE /api/campaigns/{slug}/readers/{readerId}/speed-warning
        tally.write               GET    /api/campaigns/{slug}/readers/{readerId}/void
        tally.write               POST   /api/campaigns/{slug}/readers/{readerId}/void
        tally.read                GET    /api/campaigns/{slug}/statistics
        tally.read                GET    /api/campaigns/{slug}/statistics.csv
        tally.read                GET    /api/campaigns/{slug}/ticket-types
        tally.admin               DELETE /api/campaigns/{slug}/ticket-types/{type}
        tally.read                GET    /api/campaigns/{slug}/ticket-types/{type}
        tally.admin               PUT    /api/campaigns/{slug}/ticket-types/{type}
        tally.read                GET    /api/campaigns/{slug}/zones
        tally.read                GET    /api/campaigns/{slug}/zones/{zone}
        tally.admin               PUT    /api/campaigns/{slug}/zones/{zone}
        permits.read              GET    /api/dossiers/
        permits.write             POST   /api/dossiers/import
        permits.read              GET    /api/dossiers/problems
        permits.write             DELETE /api/dossiers/{key}
        permits.read              GET    /api/dossiers/{key}
        permits.write             PUT    /api/dossiers/{key}
        permits.write+tally.write POST   /api/dossiers/{key}/certificate
        push.send                 DELETE /api/groups/{id}/members/
        push.send                 GET    /api/groups/{id}/members/
        push.send                 POST   /api/groups/{id}/members/
        push.send                 PUT    /api/groups/{id}/members/
        permits.read              GET    /api/mails/{template}/preview
        meetings.manage           GET    /api/meetings
        meetings.read             GET    /api/meetings/servers
        meetings.manage           GET    /api/meetings/servers/status
        admin                     DELETE /api/meetings/servers/{name}/
        admin                     PATCH  /api/meetings/servers/{name}/
        admin                     PUT    /api/meetings/servers/{name}/
        meetings.manage           POST   /api/meetings/servers/{name}/test
        anyone                    GET    /api/meetings/{guid}
        push.send                 POST   /api/notification/add/
        push.send                 POST   /api/notifications/
        push.send                 GET    /api/notifications/{id}
        permits.admin             GET    /api/permits/checks
        permits.read              GET    /api/permits/overview
        permits.read              GET    /api/permits/reports
        anyone                    POST   /api/print/claims
        anyone                    GET    /api/print/configuration
        print.file.service        GET    /api/print/desk/counts
        print.file.service        GET    /api/print/desk/files
        print.file.service        DELETE /api/print/desk/files/{fileId}/
        print.file.service        DELETE /api/print/desk/files/{fileId}/job
        print.file.service        POST   /api/print/desk/files/{fileId}/pin
        print.file.service        PUT    /api/print/desk/files/{fileId}/refunds/{printId}
        anyone                    GET    /api/print/files/{pin}/
        anyone                    PUT    /api/print/files/{pin}/document
        anyone                    DELETE /api/print/files/{pin}/job
        print.user.update         GET    /api/print/guests
        print.user.update         PUT    /api/print/guests
        print.user.update         GET    /api/print/members
        print.user.create         POST   /api/print/members
        print.user.delete         DELETE /api/print/members/by-id/{memberId}/
        print.user.update         POST   /api/print/members/by-id/{memberId}/grants
        print.user.update         PUT    /api/print/members/by-id/{memberId}/limit
        print.user.update         DELETE /api/print/members/by-id/{memberId}/printers
        print.user.create+print.user.update+print.user.delete POST /api/print/members/import
        print.user.update         GET    /api/print/members/search
        print.user.delete         DELETE /api/print/members/{number}
        anyone                    POST   /api/print/pairings
        anyone                    GET    /api/print/pairings/{id}
        anyone                    POST   /api/print/printers
        anyone                    DELETE /api/print/printers/{secret}/
        anyone                    GET    /api/print/printers/{secret}/
        anyone                    PUT    /api/print/printers/{secret}/mail
        anyone                    POST   /api/print/printers/{secret}/mail/codes
        anyone                    GET    /api/print/printers/{secret}/printer.mobileconfig
        anyone                    GET    /api/print/printers/{secret}/qr.svg
        anyone                    POST   /api/print/printers/{secret}/tokens
        print.terminal.service    GET    /api/print/statistics
        anyone                    POST   /api/print/terminal-printer
        print.terminal.service    GET    /api/print/terminals/
        print.terminal.service    POST   /api/print/terminals/
        print.terminal.service    POST   /api/print/terminals/pair
        print.terminal.service    DELETE /api/print/terminals/{id}
        print.terminal.service    GET    /api/print/terminals/{id}
        print.terminal.service    PATCH  /api/print/terminals/{id}
        print.terminal.service    POST   /api/print/terminals/{id}/commands
        print.terminal.service    DELETE /api/print/terminals/{id}/jobs/{jobId}
        privacy.manage            GET    /api/privacy/erasures
        privacy.manage            POST   /api/privacy/erasures
        privacy.manage            POST   /api/privacy/erasures/status
        privacy.manage            POST   /api/privacy/export
        admin                     GET    /api/privacy/retention
        admin                     PUT    /api/privacy/retention
        privacy.manage            POST   /api/privacy/search
        push.manage               GET    /api/push/groups
        push.manage               GET    /api/push/groups/{id}
        push.manage               GET    /api/push/messages
        push.manage               GET    /api/push/messages/{reference}
        push.manage               GET    /api/push/messages/{reference}/recipients
        console.read              GET    /api/push/services
        push.manage               GET    /api/push/users
        push.manage               GET    /api/push/users/{id}
        push.manage               GET    /api/push/users/{id}/messages
        permits.read              GET    /api/schedules
        permits.admin             POST   /api/schedules/{name}/run
        admin                     GET    /api/sessions/
        admin                     DELETE /api/sessions/{id}
        admin                     DELETE /api/organisation/logo
        admin                     PUT    /api/organisation/logo
        admin                     DELETE /api/organisation/mail-server
        admin                     GET    /api/organisation/mail-server
        admin                     PUT    /api/organisation/mail-server
        admin                     POST   /api/organisation/mail-server/test
        admin                     GET    /api/organisation/modules
        admin                     PUT    /api/organisation/modules/{name}
        admin                     GET    /api/organisation/profile
        admin                     PUT    /api/organisation/profile
        admin                     GET    /api/settings/
        admin                     GET    /api/settings/secrets
        admin                     POST   /api/settings/secrets/user-token-key
        admin                     POST   /api/settings/tests/bbb
        admin                     POST   /api/settings/tests/mail
        admin                     POST   /api/settings/tests/push
        admin                     GET    /api/staff/
        admin                     POST   /api/staff/
        admin                     DELETE /api/staff/{accountId}
        admin                     GET    /api/staff/{accountId}
        admin                     POST   /api/staff/{accountId}/deactivate
        admin                     POST   /api/staff/{accountId}/link
        admin                     POST   /api/staff/{accountId}/reactivate
        admin                     PUT    /api/staff/{accountId}/roles
        console.read              GET    /api/status/
        admin                     POST   /api/status/backup
        admin                     DELETE /api/status/processes/{name}
        admin                     GET    /api/tokens/
        admin                     POST   /api/tokens/
        admin                     DELETE /api/tokens/{id}
        push.user                 POST   /api/users/{id}/tokens
        anyone                    GET    /api/v1/apt_validity_check/{ds_id}/{date}
        admin                     GET    /api/webhooks/
        admin                     POST   /api/webhooks/
        admin                     DELETE /api/webhooks/{id}/
        admin                     GET    /api/webhooks/{id}/
        admin                     PUT    /api/webhooks/{id}/
        admin                     GET    /api/webhooks/{id}/deliveries
        admin                     POST   /api/webhooks/{id}/deliveries/{eventId}/resend
        admin                     POST   /api/webhooks/{id}/deliveries/{eventId}/skip
        admin                     POST   /api/webhooks/{id}/disable
        admin                     POST   /api/webhooks/{id}/enable
        admin                     POST   /api/webhooks/{id}/secret
        admin                     POST   /api/webhooks/{id}/test
        token                     GET    /auth/me
        meetings.write            POST   /bbb/{slug}/meeting/
        anyone                    GET    /bbb/{slug}/meeting/{guid}
        meetings.manage           GET    /bbb/{slug}/meeting/{guid}/attendance
        meetings.write            POST   /bbb/{slug}/meeting/{guid}/cancel
        meetings.write            POST   /bbb/{slug}/meeting/{guid}/end
        anyone                    GET    /bbb/{slug}/meeting/{guid}/ended/{token}
        anyone                    GET    /bbb/{slug}/meeting/{guid}/is-running
        anyone                    GET    /bbb/{slug}/meeting/{guid}/join/agent/{key}
        anyone                    GET    /bbb/{slug}/meeting/{guid}/join/link/{key}
        anyone                    POST   /bbb/{slug}/meeting/{guid}/join/link/{key}
        anyone                    GET    /bbb/{slug}/meeting/{guid}/join/user/{key}
        meetings.read             GET    /bbb/{slug}/meeting/{guid}/links/
        meetings.write            POST   /bbb/{slug}/meeting/{guid}/links/
        meetings.write            DELETE /bbb/{slug}/meeting/{guid}/links/{id}
        meetings.write            POST   /bbb/{slug}/meeting/{guid}/links/{id}/invitation
        meetings.read             GET    /bbb/{slug}/meeting/{guid}/recordings
        meetings.write            DELETE /bbb/{slug}/meeting/{guid}/recordings/{recordingId}
        meetings.write            POST   /bbb/{slug}/meeting/{guid}/reschedule
        anyone                    GET    /brand/apple-touch-icon.png
        anyone                    GET    /brand/icon-192.png
        anyone                    GET    /brand/icon-512.png
        anyone                    GET    /brand/logo.png
        anyone                    GET    /brand/maskable-512.png
        anyone                    GET    /brand/organisation.json
        anyone                    GET    /brand/theme.css
        anyone                    GET    /campaign/{slug}
        token                     GET    /console
        token                     GET    /console/account
        account                   POST   /console/account/passkeys
        account                   POST   /console/account/passkeys/challenge
        account                   POST   /console/account/password
        audit.read                GET    /console/audit
        tally.read@any            GET    /console/campaigns
        tally.read                GET    /console/campaigns/{slug}
        tally.write               GET    /console/campaigns/{slug}/badges
        tally.write               GET    /console/campaigns/{slug}/tickets
        tally.write               GET    /console/campaigns/{slug}/import
        tally.read                GET    /console/campaigns/{slug}/people
        tally.read                GET    /console/campaigns/{slug}/people/{uuid}
        tally.read                GET    /console/campaigns/{slug}/readers
        tally.read                GET    /console/campaigns/{slug}/reports
        tally.read                GET    /console/campaigns/{slug}/rules
        tally.admin               GET    /console/campaigns/{slug}/settings
        tally.desk@any            GET    /console/desk
        tally.desk                GET    /console/desk/{slug}
        anyone                    GET    /console/forgot-password
        anyone                    POST   /console/forgot-password
        anyone                    GET    /console/invitation
        anyone                    POST   /console/link
        anyone                    POST   /console/link/check
        meetings.manage           GET    /console/meetings
        meetings.manage           GET    /console/meetings/servers
        meetings.manage           GET    /console/meetings/{reference:int}
        push.manage               GET    /console/notifications
        push.manage               GET    /console/notifications/groups
        push.manage               GET    /console/notifications/groups/group
        push.manage               GET    /console/notifications/messages/{reference}
        push.manage               GET    /console/notifications/people
        push.manage               GET    /console/notifications/people/person
        console.read              GET    /console/notifications/services
        push.manage+push.send     GET    /console/notifications/write
        anyone                    GET    /console/oidc
        anyone                    POST   /console/oidc/backchannel-logout
        permits.read              GET    /console/permits
        permits.read              GET    /console/permits/departments
        permits.read              GET    /console/permits/problems
        permits.read              GET    /console/permits/reports
        permits.read              GET    /console/permits/schedules
        admin                     GET    /console/permits/source
        privacy.manage            GET    /console/personal-data
        print.file.service        GET    /console/print/files
        print.user.update         GET    /console/print/guests
        print.user.update         GET    /console/print/members
        print.user.create+print.user.update+print.user.delete GET /console/print/members/import
        print.terminal.service    GET    /console/print/terminals
        print.terminal.service    GET    /console/print/terminals/statistics
        print.terminal.service    GET    /console/print/terminals/{terminalId}/jobs
        token                     POST   /console/proxy-check
        admin                     POST   /console/proxy-check/upload
        anyone                    GET    /console/reset
        admin                     GET    /console/retention
        admin                     GET    /console/settings
        admin                     GET    /console/settings/configuration
        admin                     GET    /console/settings/email
        admin                     GET    /console/settings/modules
        admin                     GET    /console/settings/secrets
        admin                     GET    /console/settings/tests
        anyone                    GET    /console/setup
        anyone                    POST   /console/setup
        anyone                    GET    /console/sign-in
        anyone                    POST   /console/sign-in
        anyone                    POST   /console/sign-in/passkey
        anyone                    POST   /console/sign-in/passkey/challenge
        anyone                    POST   /console/sign-in/password
        anyone                    POST   /console/sign-out
        console.read              GET    /console/status
        admin                     GET    /console/team
        admin                     GET    /console/tokens
        admin                     GET    /console/webhooks
        admin                     GET    /console/webhooks/{id}
        anyone                    GET    /demo/bbb/api/join
        anyone                    GET    /demo/bbb/playback
        anyone                    GET    /demo/bbb/room/{person}
        anyone                    POST   /demo/bbb/room/{person}/end
        anyone                    POST   /demo/bbb/room/{person}/leave
        anyone                    GET    /demo/device/{id}
        anyone                    GET    /healthz
        anyone                    GET    /ipp/print/{key}/
        anyone                    POST   /ipp/print/{key}/
        anyone                    POST   /ipp/print/{key}/{job:int}
        anyone                    GET    /meeting/{guid}
        anyone                    GET    /notifications
        anyone                    GET    /openapi/{documentName}.json
        admin                     GET    /orleans/{**path}
        anyone                    GET    /permit
        anyone                    GET    /permits
        reader                    POST   /pointage/
        reader                    POST   /pointage/badge
        reader                    POST   /pointage/barcode
        reader                    GET    /pointage/certificates
        own reader                GET    /pointage/code/{code}
        reader                    GET    /pointage/configuration
        reader                    POST   /pointage/peers
        reader                    GET    /pointage/readers
        reader                    POST   /pointage/relay
        reader                    POST   /pointage/search
        reader                    GET    /pointage/snapshot
        reader                    POST   /pointage/walk-ins
        anyone                    GET    /print
        anyone                    GET    /print.{language}.webmanifest
        print.terminal.service    POST   /print/admin/reboot
        print.terminal.service    POST   /print/admin/update
        anyone                    POST   /print/file
        anyone                    DELETE /print/file/{pin}/
        anyone                    GET    /print/file/{pin}/
        anyone                    PATCH  /print/file/{pin}/
        anyone                    POST   /print/file/{pin}/
        anyone                    GET    /print/is_union_member
        print.user.create+print.user.update+print.user.delete POST /print/is_union_member
        anyone                    GET    /print/qr
        anyone                    POST   /print/qr
        anyone                    POST   /print/share
        anyone                    GET    /print/static/{filename}
        anyone                    GET    /push-services
        user                      GET    /push/notifications/
        user                      POST   /push/notifications/{id}/ack
        user                      GET    /push/notifications/{id}/deliveries
        user                      POST   /push/notifications/{id}/forget
        user                      POST   /push/notifications/{id}/shown
        user                      GET    /push/preferences/
        user                      PUT    /push/preferences/
        anyone                    GET    /push/public-key
        user                      DELETE /push/subscriptions/
        user                      GET    /push/subscriptions/
        user                      POST   /push/subscriptions/
        user                      DELETE /push/subscriptions/{id}
        user                      PATCH  /push/subscriptions/{id}
        user                      POST   /push/subscriptions/{id}/test
        anyone                    GET    /qr
        anyone                    POST   /qr
        tally.write               GET    /qrcode/{campaign}/get-certificate/{uuid}
        tally.write               GET    /qrcode/{campaign}/get-qrcode/{uuid}
        tally.write               GET    /qrcode/{campaign}/get-reader/{uuid}
        own reader                GET    /qrcode/{campaign}/open-reader/{uuid}
        own reader                GET    /qrcode/{campaign}/read-metadata/{reader}
        own reader                GET    /qrcode/{campaign}/reader/{uuid}/manifest.webmanifest
        tally.write               POST   /qrcode/{campaign}/save-certificate
        tally.write               POST   /qrcode/{campaign}/save-certificate/{uuid}
        tally.write               POST   /qrcode/{campaign}/save-reader
        tally.write               POST   /qrcode/{campaign}/save-reader/{uuid}
        reader                    POST   /qrcode/{campaign}/tally/{reader}
        anyone                    GET    /readyz
        anyone                    GET    /scanner-check
        anyone                    GET    /privacy
        anyone                    GET    /terminal
        anyone                    GET    /terminals
        anyone                    GET    /ticket/{campaign}/{uuid}
        anyone                    GET    /ticket/{campaign}/{uuid}/event.ics
        anyone                    GET    /ticket/{campaign}/{uuid}/ticket.pdf
        anyone                    GET    /ticket/{campaign}/{uuid}/ticket.pkpass
        reader                    HUB    ReadersHub.Scan
        reader                    HUB    ReadersHub.Sync
        print.qr_task.get         HUB    TerminalsHub.Acknowledge
        print.qr_task.get         HUB    TerminalsHub.Print
        print.qr_task.get         HUB    TerminalsHub.Printer
        print.qr_task.get         HUB    TerminalsHub.Progress
        user                      HUB    NotificationsHub.Acknowledge
        user                      HUB    NotificationsHub.Forget
        """;

    private static readonly HttpStatusCode[] s_deniedStatuses = [HttpStatusCode.Unauthorized, HttpStatusCode.Forbidden];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task EveryRoute_ForEveryCaller_EnforcesItsAccessRule()
    {
        using var campaign = await api.NewCampaignAsync();
        var callers = await CreateCallersAsync(campaign);
        var rules = ParseAccessRules(row => row.Method != "HUB");
        var routes = Routes.GetAll(api);
        AssertTableMatches([.. routes.Select(route => route.ToString())], [.. rules.Keys]);

        var callersByRule = new Dictionary<string, IReadOnlyList<Caller>>(StringComparer.Ordinal);
        foreach (var rule in rules.Values.Distinct(StringComparer.Ordinal))
        {
            callersByRule[rule] = await CombineUnrelatedScopesAsync(callers, rule);
        }

        var violations = new ConcurrentQueue<string>();
        var certificate = await campaign.NewCertificateAsync();
        var (code, _) = await campaign.GetShortCodeAndQrUrlAsync(certificate);
        using var client = api.CreateClient(new() { AllowAutoRedirect = false, HandleCookies = false });
        foreach (var route in routes)
        {
            var rule = rules[route.ToString()];
            var byAccess = callersByRule[rule].ToLookup(caller => caller.IsAllowedBy(rule, NamesCampaign(route)));

            // Each denial waits for its audit record. Concurrent denials share one commit.
            await Task.WhenAll(byAccess[false].Select(caller => CheckAsync(route, rule, caller, isAllowed: false)));
            foreach (var caller in byAccess[true])
            {
                await CheckAsync(route, rule, caller, isAllowed: true);
            }
        }

        Assert.True(violations.IsEmpty, string.Join('\n', violations));

        async Task CheckAsync(Route route, string rule, Caller caller, bool isAllowed)
        {
            var status = await GetResponseStatusAsync(client, route, caller, (campaign.Slug, certificate, code));
            // Reader routes deny access with 404, so that the response does not reveal which reader UUIDs exist.
            var isRefused =
                s_deniedStatuses.Contains(status)
                || (rule.EndsWith("reader", StringComparison.Ordinal) && status == HttpStatusCode.NotFound);
            if (isRefused == isAllowed || status >= HttpStatusCode.InternalServerError)
            {
                violations.Enqueue($"{route} ({rule}) returned {(int)status} to {caller.Name}");
            }
        }
    }

    [Fact]
    public async Task EveryHubMethod_ForEveryCaller_EnforcesItsAccessRule()
    {
        using var campaign = await api.NewCampaignAsync();
        var callers = await CreateCallersAsync(campaign);
        var rules = ParseAccessRules(row => row.Method == "HUB");
        var hubs = api
            .Services.GetRequiredService<EndpointDataSource>()
            .Endpoints.OfType<RouteEndpoint>()
            .Where(endpoint =>
                endpoint.Metadata.GetMetadata<HubMetadata>() is not null
                && endpoint.Metadata.GetMetadata<NegotiateMetadata>() is null
            )
            .Select(endpoint =>
                (Path: endpoint.RoutePattern.RawText!, endpoint.Metadata.GetMetadata<HubMetadata>()!.HubType)
            )
            .Where(hub => hub.Path != "/_blazor")
            .ToList();
        var methods = hubs.SelectMany(hub => GetHubMethodNames(hub.HubType));
        AssertTableMatches([.. methods.Select(method => $"HUB {method}")], [.. rules.Keys]);

        var violations = new List<string>();
        foreach (var caller in callers)
        {
            // The console's hub accepts any signed-in user, because each page and service checks its own scopes.
            Assert.Equal(
                caller.IsAllowedBy("token"),
                await SessionTests.CanConnectToConsoleHubAsync(api, caller.Cookie)
            );
        }

        foreach (var (path, hub) in hubs)
        {
            foreach (var caller in callers)
            {
                var isAllowed = await CanCallHubAsync(path, caller);
                violations.AddRange(
                    GetHubMethodNames(hub)
                        .Where(method => isAllowed != caller.IsAllowedBy(rules["HUB " + method]))
                        .Select(method => $"{method} was {(isAllowed ? "open" : "closed")} to {caller.Name}")
                );
            }
        }

        Assert.True(violations.Count == 0, string.Join('\n', violations));
    }

    private static void AssertTableMatches(string[] endpoints, string[] rows)
    {
        const string Table = $"{nameof(AccessTests)}.{nameof(AccessRuleTable)}";
        var missing = endpoints
            .Except(rows)
            .Select(endpoint => $"Add the row '<rule> {endpoint}' to {Table}, whose comment lists the access rules.");
        var obsolete = rows.Except(endpoints).Select(row => $"Remove '{row}' from {Table}: it is no longer mapped.");
        string[] problems = [.. missing, .. obsolete];
        Assert.True(problems.Length == 0, string.Join('\n', problems));
    }

    private static Dictionary<string, string> ParseAccessRules(Func<Route, bool> isWanted) =>
        AccessRuleTable
            .Split('\n')
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
            .Select(words => (Rule: string.Join(' ', words[..^2]), Row: words[^2..]))
            .Where(row => isWanted(new Route(row.Row[0], row.Row[1])))
            .ToDictionary(row => string.Join(' ', row.Row), row => row.Rule, StringComparer.Ordinal);

    private static bool NamesCampaign(Route route) =>
        route.Pattern.Contains("{slug}", StringComparison.Ordinal)
        || route.Pattern.Contains("{campaign}", StringComparison.Ordinal);

    private static IEnumerable<string> GetHubMethodNames(Type hub) =>
        hub.GetMethods()
            .Where(method => method.DeclaringType == hub && method.GetBaseDefinition().DeclaringType == hub)
            .Select(method => $"{hub.Name}.{method.Name}");

    private static async Task<HttpStatusCode> GetResponseStatusAsync(
        HttpClient client,
        Route route,
        Caller caller,
        (string Campaign, string Certificate, string Code) known
    )
    {
        var reader = caller.Reader ?? Guid.NewGuid().ToString();
        var isReaderRoute =
            route.Pattern.Contains("reader/{uuid}", StringComparison.Ordinal)
            && !route.Pattern.Contains("get-", StringComparison.Ordinal)
            && !route.Pattern.Contains("save-", StringComparison.Ordinal);
        var path = route.FillParameters(name =>
            name switch
            {
                "campaign" or "slug" => known.Campaign,
                "code" when route.Pattern.StartsWith("/pointage", StringComparison.Ordinal) => known.Code,
                "reader" => reader,
                "uuid" when isReaderRoute => reader,
                "uuid" or "guid" => Guid.NewGuid().ToString(),
                _ => "1",
            }
        );
        using var request = new HttpRequestMessage(
            new HttpMethod(route.Method),
            $"{path}?uuid={reader}&certificate={known.Certificate}"
        );
        request.Headers.Authorization = caller.Token is null
            ? null
            : new AuthenticationHeaderValue("Bearer", caller.Token);
        if (
            (route.Method is "GET" || path.StartsWith("/console/proxy-check", StringComparison.Ordinal))
            && (
                path.StartsWith("/console", StringComparison.Ordinal)
                || path.StartsWith("/_framework", StringComparison.Ordinal)
            )
        )
        {
            request.Headers.Add("Cookie", caller.Cookie ?? "none=");
        }

        request.Content = route.Method is "GET" ? null : new StringContent("{}", Encoding.UTF8, "application/json");
        using var response = await client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, Cancellation);
        return response.StatusCode;
    }

    /// <summary>
    /// Returns whether the hub accepts calls from the caller. The check calls a method that does not exist. An "unknown
    /// method" error shows that the call passed authorization.
    /// </summary>
    private async Task<bool> CanCallHubAsync(string path, Caller caller)
    {
        try
        {
            await using var hub = await HubClient.ConnectAsync(
                new Uri($"http://localhost{path}?reader={caller.Reader}&access_token={caller.Token}"),
                Cancellation,
                api.Server.CreateWebSocketClient().ConnectAsync
            );
            return await AcceptsCallsAsync(hub);
        }
        catch (InvalidOperationException refused)
            when (refused.Message.Contains("status code: 4", StringComparison.Ordinal))
        {
            // TestServer throws this when the WebSocket upgrade is rejected.
            return false;
        }
    }

    private static async Task<bool> AcceptsCallsAsync(HubClient hub)
    {
        try
        {
            await hub.InvokeAsync("NoSuchMethod", Cancellation);
            return true;
        }
        catch (HubException response) when (!response.Message.Contains("closed", StringComparison.Ordinal))
        {
            return true;
        }
        catch (Exception closed) when (closed is HubException or InvalidOperationException)
        {
            await hub.Events.Completion.WaitAsync(TimeSpan.FromMinutes(1), Cancellation);
            Assert.Matches("^[a-z_]+: ", hub.CloseReason);
            Assert.DoesNotMatch("^(internal|unavailable): ", hub.CloseReason);
            return false;
        }
    }

    private async Task<IReadOnlyList<Caller>> CreateCallersAsync(TallyCampaign campaign)
    {
        using var other = await api.NewCampaignAsync();
        using var minted = await campaign.StaffClient.PostAsync(
            "/api/users/ada/tokens".ToUri(),
            content: null,
            Cancellation
        );
        var user = (string)(await minted.ReadJsonAsync())["token"]!;
        var callers = new List<Caller>
        {
            new("a stranger"),
            new("a reader's link", Reader: await campaign.NewReaderAsync()),
            new("another campaign's reader", Reader: await other.NewReaderAsync(), IsFromAnotherCampaign: true),
            new("a citizen", user, HasUserToken: true),
        };
        foreach (var scope in ApiModules.Access.AllScopes)
        {
            using var client = await api.CreateClientWithScopesAsync(scope);
            var token = client.DefaultRequestHeaders.Authorization!.Parameter;
            var session = await SessionTests.SignInAsync(api, client);
            callers.Add(new Caller(scope, token, Cookie: session) { GlobalScopes = [scope] });
        }

        foreach (var role in ApiModules.Access.Roles.Where(role => ApiModules.Access.CanBeLimited(role)))
        {
            callers.Add(await CreateLimitedCallerAsync(role, campaign.Slug, isFromAnotherCampaign: false));
            callers.Add(await CreateLimitedCallerAsync(role, other.Slug, isFromAnotherCampaign: true));
        }

        using var revoked = await api.CreateClientWithScopesAsync("admin");
        var cookie = await SessionTests.SignInAsync(api, revoked);
        using var self = await revoked.GetAsync("/auth/me".ToUri(), Cancellation);
        using var ended = await revoked.DeleteAsync(
            $"/api/tokens/{(string)(await self.ReadJsonAsync())["id"]!}".ToUri(),
            Cancellation
        );
        Assert.Equal(HttpStatusCode.NoContent, ended.StatusCode);
        return
        [
            .. callers,
            new Caller("a revoked token", revoked.DefaultRequestHeaders.Authorization!.Parameter, Cookie: cookie),
        ];
    }

    /// <summary>
    /// Replaces the callers whose scope the rule does not name with one caller who has all those scopes. A scope only
    /// adds rights, so a route that refuses this caller refuses each of them.
    /// </summary>
    private async Task<IReadOnlyList<Caller>> CombineUnrelatedScopesAsync(IReadOnlyList<Caller> callers, string rule)
    {
        // The terminals' scope stays separate, because some routes treat a token that has it as a terminal.
        string[] separate = [Api.Auth.Scopes.Admin, Api.Auth.PrintScopes.QrTaskGet, .. rule.Split(' ', '+', '@')];
        var unrelated = ApiModules.Access.AllScopes.Except(separate, StringComparer.Ordinal).ToArray();
        using var client = await api.CreateClientWithScopesAsync(unrelated);
        var token = client.DefaultRequestHeaders.Authorization!.Parameter;
        var cookie = await SessionTests.SignInAsync(api, client);
        var combined = new Caller("the unrelated scopes", token, Cookie: cookie) { GlobalScopes = unrelated };
        return [.. callers.Where(caller => !caller.GlobalScopes.Intersect(unrelated).Any()), combined];
    }

    private async Task<Caller> CreateLimitedCallerAsync(Api.Auth.Role role, string campaign, bool isFromAnotherCampaign)
    {
        using var client = await api.CreateLimitedClientAsync(campaign, role.GrantedScopes);
        return new Caller(
            $"the role {role.Name} of {(isFromAnotherCampaign ? "another" : "this")} campaign",
            client.DefaultRequestHeaders.Authorization!.Parameter,
            IsFromAnotherCampaign: isFromAnotherCampaign,
            Cookie: await SessionTests.SignInAsync(api, client)
        )
        {
            LimitedScopes = role.GrantedScopes,
        };
    }

    /// <summary>An API with the demo routes enabled and no limit on failed authentication attempts.</summary>
    public sealed class ApiWithoutRateLimits : TallyApi
    {
        public ApiWithoutRateLimits()
        {
            Settings["Limits:Misses"] = "1000000";
            Settings["Print:PinMisses"] = "1000000";
            Settings["Print:TotalPinMisses"] = "1000000";
            Settings["Bbb:Demo"] = "true";
            Settings["Push:Demo"] = "true";
        }
    }

    private sealed record Caller(
        string Name,
        string? Token = null,
        string? Reader = null,
        bool IsFromAnotherCampaign = false,
        bool HasUserToken = false,
        string? Cookie = null
    )
    {
        /// <summary>The scopes that the caller has without a limit to a campaign.</summary>
        public string[] GlobalScopes { get; init; } = [];

        /// <summary>The scopes that the caller has for one campaign only.</summary>
        public string[] LimitedScopes { get; init; } = [];

        public bool IsAllowedBy(string rule, bool namesCampaign = false) =>
            rule switch
            {
                "anyone" => true,
                "token" => GlobalScopes.Length > 0 || LimitedScopes.Length > 0,
                "account" => false,
                "user" => HasUserToken,
                "reader" => Reader is not null,
                "own reader" => Reader is not null && !IsFromAnotherCampaign,
                _ => GlobalScopes.Contains("admin") || HasScopes(rule, namesCampaign),
            };

        private bool HasScopes(string rule, bool namesCampaign)
        {
            var parts = rule.Split('@');
            var acceptsLimited = parts switch
            {
                [_] => namesCampaign && !IsFromAnotherCampaign,
                [_, "any"] => true,
                [_, "all"] => false,
                _ => throw new ArgumentException($"The rule '{rule}' has an unknown suffix.", nameof(rule)),
            };
            return parts[0].Split('+').All(needed => needed.Split(' ').Any(IsHeld));

            bool IsHeld(string scope) =>
                GlobalScopes.Contains(scope) || (acceptsLimited && LimitedScopes.Contains(scope));
        }
    }
}
