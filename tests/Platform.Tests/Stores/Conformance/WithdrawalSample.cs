using Actors.Webhooks;
using Dapper;

namespace Actors.Platform.Tests.Stores;

/// <summary>Writes one record of every kind that can be withdrawn, and later withdraws each of them.</summary>
internal sealed class WithdrawalSample(IServiceProvider services)
{
    public const string Campaign = "expo";

    public static readonly PermitTerm EarlierTerm = new(new(2026, 1, 1), new(2026, 1, 31));
    public static readonly Guid Revoked = Guid.NewGuid();
    public static readonly Guid Blocked = Guid.NewGuid();
    public static readonly Guid Deleted = Guid.NewGuid();
    public static readonly Guid Unblocked = Guid.NewGuid();
    public static readonly Guid MovedAway = Guid.NewGuid();
    public static readonly Guid WithBarcodes = Guid.NewGuid();
    public static readonly Guid Replacement = Guid.NewGuid();
    public static readonly Guid AddedAndRevoked = Guid.NewGuid();
    public static readonly Guid EndedReader = Guid.NewGuid();
    public static readonly Guid DemotedReader = Guid.NewGuid();
    public static readonly Guid AddedAndEndedReader = Guid.NewGuid();
    public static readonly Guid Meeting = Guid.NewGuid();
    public static readonly Guid AddedMeeting = Guid.NewGuid();

    private static readonly Guid s_session = Guid.NewGuid();
    private static readonly DateTimeOffset s_now = BackupSample.Now;
    private static readonly DateTimeOffset s_distantFuture = s_now.AddYears(100);
    private static readonly BarcodeHash[] s_barcodes = [new("kept", false), new("lost", false)];
    private static readonly ReaderInfo s_reader = new(Campaign, "Gate", ["seat"], true, true, null, null);
    private static readonly CampaignState s_campaign = new("Expo", [new([1], "k", "x", "y", s_now)]);
    private static readonly StoredMeeting s_meeting = new(
        new("s", "id", "Name", [], [], [], null, null, "{}", null, null),
        "https://example.org",
        s_now,
        s_now,
        "bbb",
        [],
        [],
        LastTimeRunning: null
    );

    private Tables Tables => services.GetRequiredService<Tables>();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static CertificateInfo CreateTicket(Guid id, string name = "Ada") =>
        new(id, Campaign, [new("name", name)], [new("email", "ada@example.org")], null, null, 1, false, "qr", 1);

    /// <summary>Writes only the token that identifies the installation, and the campaign.</summary>
    public async Task InstallAsync(string token = "first")
    {
        var tokens = services.GetRequiredService<TokenStore>();
        await tokens.InsertAsync(new(token, "n", ["admin"], [1], s_now, RevokedAt: null), Cancellation);
        await services.GetRequiredService<CampaignStore>().PutCampaignAsync(Campaign, s_campaign, 1, Cancellation);
    }

    public async Task GrantAsync()
    {
        await InstallAsync();
        await GrantPlatformAsync();
        foreach (var id in (Guid[])[Revoked, Blocked, Deleted])
        {
            await SaveAsync(CreateTicket(id));
        }

        await SaveAsync(CreateTicket(Unblocked) with { Blocked = true });
        await SaveAsync(CreateTicket(MovedAway) with { SessionId = s_session });
        await SaveAsync(CreateTicket(WithBarcodes) with { Barcodes = s_barcodes });
        await WriteStateAsync("campaign", $"campaign:{Campaign}", s_campaign);
        await WriteReaderAsync(EndedReader, s_reader);
        await WriteReaderAsync(
            DemotedReader,
            s_reader with
            {
                Supervisor = true,
                Zone = "vip",
                Direction = ReaderDirection.Both,
            }
        );
        await SaveAudiencesAsync("https://a.example https://b.example", DetailAudience.Public, DetailAudience.Office);
        var access = new JsonStateSerializer().Deserialize<ShopAccess>(BinaryData.FromString("""{"Token":"t"}"""));
        await WriteStateAsync("shop", $"campaign:{Campaign}", new ShopState { Access = access });
        await WriteStateAsync("meeting", $"meeting:{Meeting}", CreateMeeting(s_meeting, CreateLink(1), CreateLink(2)));
        await services
            .GetRequiredService<Tables>()
            .WriteAsync([MeetingList.Save(Meeting, s_meeting, TimeZoneInfo.Utc)], Cancellation);
        await WriteStateAsync("user", "user:ada", new UserState { Devices = [CreateDevice("a"), CreateDevice("b")] });
        await WriteStateAsync("terminal", "terminal:hall", TerminalState.Empty);
        await WriteStateAsync("print-file", "print-file:PIN", new PrintFileState { File = CreateFile() });
        foreach (var key in (string[])["1-1", "1-2", "1-3"])
        {
            var dossier = PermitSample.CreateFullDossier(key);
            await services
                .GetRequiredService<DossierStore>()
                .WriteAsync(dossier with { Permit = dossier.Permit! with { Ends = null } }, Cancellation);
        }

        foreach (var number in Enumerable.Range(1, 3))
        {
            var dossier = PermitSample.CreateFullDossier(ManualPermits.GetKey(number));
            var record = dossier.Record with { IsIntroduction = false, EarlierTerms = [EarlierTerm] };
            var import = new PermitImportStep(Guid.NewGuid(), dossier.SavedAt, Replaced: null, Size: 1);
            await services
                .GetRequiredService<DossierStore>()
                .WriteAsync(dossier with { Record = record, Imports = [import] }, Cancellation);
        }

        await ExecuteAsync(
            """
            INSERT INTO tally_sign_up_page (campaign, version, settings, is_listed, site)
            VALUES ('expo', @id, '{"is_published":true}', TRUE, '');
            INSERT INTO tally_sign_up (id, campaign, state, name, name_key, email, recipient, mailbox, caller, places,
              answers, booking, created_at)
            VALUES (@id, 'expo', 2, '', '', '', '', '', '', 1, '[]', @id, 0);
            INSERT INTO tally_session (id, campaign, starts_at, ends_at) VALUES (@session, 'expo', 1, 2);
            INSERT INTO tally_tick (holder_id, day, session_id, campaign, ticked_at) VALUES (@id, 1, @id, 'expo', 0);
            INSERT INTO tally_shop (campaign, source) VALUES ('expo', 'pretix');
            INSERT INTO bbb_server (name, settings) VALUES ('bbb', '{}');
            INSERT INTO push_subscriber (endpoint, user_id, device) VALUES ('e', 'ada', 'a'), ('f', 'ada', 'b');
            INSERT INTO push_topic (id, name, name_key) VALUES ('t', 't', 't');
            INSERT INTO push_public_device (id, origin, part, endpoint, p256dh, auth, active_at)
            VALUES ('gone', '', 0, 'a', @bytes, @bytes, 0), ('stays', '', 0, 'b', @bytes, @bytes, 0);
            INSERT INTO push_topic_device (topic_id, device) VALUES ('t', 'gone'), ('t', 'stays');
            INSERT INTO push_group_member (group_id, user_id, added) VALUES ('g', 'ada', 0), ('g', 'bob', 0);
            INSERT INTO push_message (id, fingerprint, content, created, due, total, told, done)
            VALUES ('stopped', @bytes, @bytes, 0, 0, 0, 0, FALSE), ('deleted', @bytes, @bytes, 0, 0, 0, 0, FALSE);
            INSERT INTO push_message (id, fingerprint, content, created, due, total, told, done, series)
            VALUES ('sent', @bytes, @bytes, 1, 1, 0, 0, FALSE, 's'), ('edited', @bytes, @bytes, 2, 2, 0, 0, FALSE, 's'),
              ('ended', @bytes, @bytes, 3, 3, 0, 0, FALSE, 's');
            INSERT INTO permit_source (name, address, procedure_number, token, mapping) VALUES ('s', 'a', 1, 't', '');
            INSERT INTO print_member (id, surname) VALUES (1, 'GONE'), (2, 'BLOCKED');
            INSERT INTO print_group (id, name, name_key, sheets, daily_sheets) VALUES (1, 'Child', 'CHILD', 50, 5);
            INSERT INTO print_release (file, sheets, until) VALUES (@id, 4, @future);
            INSERT INTO print_printer (id, member, surname, language, mail, created_at)
            VALUES ('gone', 2, 'BLOCKED', '', NULL, 0), ('stays', 2, 'BLOCKED', '', 'a@example.org', 0);
            INSERT INTO print_guest_setting (id, is_enabled, sheets_per_device, sheets_per_address, sheets_in_total)
            VALUES (1, TRUE, 1, 1, 1);
            INSERT INTO print_badge_pairing (reader, campaign, terminal, format, paired_at) VALUES (@id, '', '', '', 0)
            """
        );
    }

    /// <summary>Withdraws everything, and also grants a few things.</summary>
    public async Task WithdrawAsync()
    {
        await SaveAsync(CreateTicket(Revoked) with { Revoked = true, Revision = 2 });
        await SaveAsync(CreateTicket(Replacement, "Ada Lovelace") with { Lineage = new(Revoked, Revoked, 1) });
        await SaveAsync(CreateTicket(AddedAndRevoked) with { Revoked = true });
        await SaveAsync(CreateTicket(Blocked) with { Blocked = true, Revision = 7 });
        await SaveAsync(CertificateEdits.Delete(CreateTicket(Deleted), s_now) with { Revision = 2 });
        await SaveAsync(CreateTicket(Unblocked) with { Revision = 2 });
        await SaveAsync(CreateTicket(MovedAway) with { Revision = 2 });
        await SaveAsync(
            CreateTicket(WithBarcodes) with
            {
                Barcodes = [s_barcodes[0], new("new", false)],
                Revision = 2,
            }
        );
        await WriteStateAsync("campaign", $"campaign:{Campaign}", s_campaign with { Doors = new(null, [], false) });
        var calledOff = EntryRules.CreateDefault("UTC") with { Event = new("UTC", IsCalledOff: true) };
        await WriteStateAsync("entry-rules", $"campaign:{Campaign}", new EntryRulesHistory(1, [calledOff], 1));
        await WriteReaderAsync(EndedReader, s_reader with { ValidityEnd = s_now });
        await WriteReaderAsync(AddedAndEndedReader, s_reader with { ValidityEnd = s_now });
        await WriteReaderAsync(DemotedReader, s_reader with { Supervisor = false, WalkIns = true });
        await SaveAudiencesAsync("https://b.example https://c.example", DetailAudience.Staff, DetailAudience.Public);
        await WriteStateAsync("shop", $"campaign:{Campaign}", new ShopState());
        await WriteStateAsync(
            "meeting",
            $"meeting:{Meeting}",
            CreateMeeting(
                s_meeting with
                {
                    Closed = s_now,
                    IsCancelled = true,
                },
                CreateLink(1).Revoke(s_now),
                CreateLink(2).Use("browser", s_now).RenewIfSpent()
            ) with
            {
                HostLinkRenewals = 1,
            }
        );
        await WriteStateAsync(
            "meeting",
            $"meeting:{AddedMeeting}",
            CreateMeeting(s_meeting) with
            {
                HostLinkRenewals = 3,
            }
        );
        await WriteStateAsync("user", "user:ada", new UserState { Devices = [CreateDevice("b"), CreateDevice("c")] });
        await WriteStateAsync("terminal", "terminal:hall", TerminalState.Empty with { IsRemoved = true });
        await WriteStateAsync("print-file", "print-file:PIN", new PrintFileState { File = CreateFile() });
        await services.GetRequiredService<WebhookStore>().SetSecretAsync("rotated", "new", null, Cancellation);
        await ExecuteAsync(
            $"""
            INSERT INTO permit_reminder (key, ends, day, state) VALUES ('manual_3', 9, 1, 2);
            INSERT INTO tally_pass_reminder (key, ends, day, state, mail_id)
            VALUES ('{Campaign}/{Blocked:N}', 9, 1, 1, 'pass-reminder-1'), ('{Campaign}/{Unblocked:N}', 9, 1, 1, 'pass-reminder-2');
            INSERT INTO mail (id, state, tries, next_attempt_at, payload)
            VALUES ('pass-reminder-1', 2, 1, 0, @bytes), ('pass-reminder-2', 1, 0, 0, @bytes)
            """
        );
        await ExecuteAsync(
            """
            UPDATE api_token SET revoked_at = 1 WHERE id = 'stolen';
            UPDATE staff_account SET deactivated_at = 1 WHERE id = 'left';
            DELETE FROM staff_account WHERE id = 'deleted';
            UPDATE staff_account SET password_hash = 'new',
              roles = '[{"role":"tallying","campaigns":["b","c"]},{"role":"permits","campaigns":[]}]'
            WHERE id = 'demoted';
            DELETE FROM staff_passkey;
            DELETE FROM webhook WHERE id = 'deleted';
            UPDATE webhook SET enabled = FALSE WHERE id = 'disabled';
            DELETE FROM organisation_setting WHERE name <> 'profile';
            INSERT INTO organisation_setting (name, version, value) VALUES ('disabled-printing', 'v', @bytes);
            UPDATE retention_period SET days = 60;
            INSERT INTO tally_campaign_lifecycle (campaign, stage, is_archived, postponed_until)
            VALUES ('expo', 0, TRUE, @future);
            UPDATE tally_sign_up_page SET settings = '{}';
            UPDATE tally_session SET is_called_off = TRUE, revision = 1;
            DELETE FROM tally_sign_up;
            DELETE FROM tally_tick;
            DELETE FROM bbb_server;
            DELETE FROM push_topic;
            DELETE FROM push_topic_device;
            DELETE FROM push_public_device WHERE id = 'gone';
            DELETE FROM push_group_member WHERE user_id = 'ada';
            UPDATE push_message SET stopped = TRUE WHERE id = 'stopped';
            DELETE FROM push_message WHERE id IN ('deleted', 'ended');
            UPDATE push_message SET started = TRUE, done = TRUE WHERE id = 'sent';
            UPDATE push_message SET edited_at = 1 WHERE id = 'edited';
            UPDATE permit_case SET withdrawn = TRUE WHERE key = '1-1';
            DELETE FROM permit WHERE key = '1-2';
            UPDATE permit_case SET transfers = 1 WHERE key = '1-3';
            DELETE FROM permit_earlier_term WHERE key IN ('manual_1', 'manual_2');
            UPDATE permit_case SET ends = ends - 31 WHERE key = 'manual_1';
            UPDATE permit_case SET starts = starts + 365, ends = ends + 365 WHERE key = 'manual_2';
            UPDATE permit_case SET ends = ends + 31, replaced_sheets = 1 WHERE key = 'manual_3';
            UPDATE permit_source SET address = NULL, procedure_number = NULL, token = NULL;
            DELETE FROM print_member WHERE id = 1;
            INSERT INTO print_limit (member, sheets, daily_sheets, last_day) VALUES (2, 0, 3, '2027-03-31');
            UPDATE print_group SET sheets = 20, daily_sheets = 9;
            UPDATE print_release SET sheets = 0;
            DELETE FROM print_printer WHERE id = 'gone';
            UPDATE print_printer SET mail = 'b@example.org';
            UPDATE print_guest_setting SET is_enabled = FALSE;
            DELETE FROM print_badge_pairing
            """
        );
    }

    public async Task SaveAsync(CertificateInfo ticket) =>
        Assert.True(await services.GetRequiredService<CertificateStore>().SaveAsync(ticket, "CODE"));

    public async Task<CertificateInfo?> FindTicketAsync(Guid id) =>
        (await services.GetRequiredService<CertificateStore>().FindAsync(id)).Content;

    public Task WriteReaderAsync(Guid id, DateTimeOffset? end) =>
        WriteReaderAsync(id, s_reader with { ValidityEnd = end });

    public async Task<T> ReadStateAsync<T>(string name, string key)
    {
        await using var states = await services
            .GetRequiredService<OrleansDatabase>()
            .Source.OpenConnectionAsync(Cancellation);
        var payload = await states.QuerySingleAsync<string>(
            "SELECT payload FROM grain_state WHERE grain_type = @name AND key = @key",
            new { name, key }
        );
        return CreateSerializer().Deserialize<T>(BinaryData.FromString(payload));
    }

    public async Task<string[]> ListAsync(string sql) => [.. await Tables.ListAsync<string>(sql, null, Cancellation)];

    public async Task ExecuteAsync(string sql) =>
        await Tables.WriteAsync(
            sql,
            new
            {
                id = Guid.NewGuid(),
                session = s_session,
                bytes = new byte[] { 1 },
                future = s_distantFuture,
            },
            Cancellation
        );

    private static MeetingState CreateMeeting(StoredMeeting meeting, params StoredLink[] links) =>
        new()
        {
            Meeting = meeting,
            Links = [.. links],
            LastLink = links.Length,
        };

    private static StoredLink CreateLink(int number)
    {
        var link = new LinkDefinition($"{number}", MeetingRole.User, "Ada", null, null, true, null, null, "en");
        return new(number, link, s_now, null, null, null, null, 0, null, 0, 0, IsReminded: false);
    }

    private static StoredDevice CreateDevice(string id) =>
        new(id, new(id, [1], [1], null), "label", null, s_now, IsOff: false, null, 0, null, null);

    private static StoredPrintFile CreateFile() =>
        new(Guid.NewGuid(), "a", "web", null, PrintOptions.Default, s_distantFuture, "a.pdf", 1, 1);

    private async Task SaveAudiencesAsync(string sites, DetailAudience address, DetailAudience plate)
    {
        await services
            .GetRequiredService<Organisations.OrganisationStore>()
            .SaveDetailsAsync(new(EmbeddingSites: sites), Cancellation);
        await services
            .GetRequiredService<OfficeDetailStore>()
            .ChangeAsync(_ => [new("address", "Address", address), new("plate", "Plate", plate)], Cancellation);
    }

    private async Task GrantPlatformAsync()
    {
        var tokens = services.GetRequiredService<TokenStore>();
        await tokens.InsertAsync(new("stolen", "n", ["admin"], [2], s_now, RevokedAt: null), Cancellation);
        var accounts = services.GetRequiredService<StaffAccountStore>();
        foreach (var id in (string[])["left", "deleted", "demoted"])
        {
            RoleAssignment[] roles = [new("admin", []), new("tallying", ["a", "b"])];
            var account = new StaffAccount(id, $"{id}@example.org", id, roles, "stamp") { PasswordHash = "old" };
            await accounts.TryInviteAsync(account, new(Guid.NewGuid().ToByteArray(), s_now), Cancellation);
        }

        var webhooks = services.GetRequiredService<WebhookStore>();
        foreach (var id in (string[])["deleted", "disabled", "rotated", "unchanged"])
        {
            await webhooks.AddAsync(new(id, id, "https://example.org", "a b", "", "secret", ""), Cancellation);
        }

        await ExecuteAsync(
            """
            INSERT INTO staff_passkey (id, account_id, name, credential, created_at) VALUES ('p', 'demoted', '', '', 0);
            INSERT INTO organisation_setting (name, version, value) VALUES ('mail-server', 'v', @bytes);
            INSERT INTO retention_period (rule, days) VALUES ('mail', 30)
            """
        );
    }

    private async Task WriteReaderAsync(Guid id, ReaderInfo reader)
    {
        await WriteStateAsync("reader", $"reader:{id:N}", reader);
        await services.GetRequiredService<CampaignStore>().PutReaderAsync(reader with { Id = id }, 0, Cancellation);
    }

    private async Task WriteStateAsync<T>(string name, string key, T state)
    {
        await using var states = await services
            .GetRequiredService<OrleansDatabase>()
            .Source.OpenConnectionAsync(Cancellation);
        await states.ExecuteAsync(
            """
            DELETE FROM grain_state WHERE grain_type = @name AND key = @key;
            INSERT INTO grain_state VALUES ('actors', @name, 0, 0, @key, @payload, 0)
            """,
            new
            {
                name,
                key,
                payload = CreateSerializer().Serialize(state).ToString(),
            }
        );
    }

    private EncryptingStateSerializer CreateSerializer() =>
        new(services.GetRequiredService<SecretCipher>(), services.GetServices<SecretGrainState>());
}
