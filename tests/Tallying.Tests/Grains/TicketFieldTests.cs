using System.Reflection;

namespace Actors.Tallying.Tests.Grains;

/// <summary>
/// Takes each field of <see cref="CertificateInfo"/> through each path that could forget it. The fields are found by
/// reflection, so a new one is tested without a change here.
/// </summary>
public sealed class TicketFieldTests(SharedCluster shared) : IClassFixture<SharedCluster>, IAsyncLifetime
{
    /// <summary>The properties that the grains maintain, and that no edit sets.</summary>
    private static readonly string[] s_bookkeeping =
    [
        nameof(CertificateInfo.Id),
        nameof(CertificateInfo.Campaign),
        nameof(CertificateInfo.Lineage),
        nameof(CertificateInfo.Version),
        nameof(CertificateInfo.FirstVersion),
        nameof(CertificateInfo.Revision),
        nameof(CertificateInfo.QrText),
        nameof(CertificateInfo.PastTerms),
        nameof(CertificateInfo.Revoked),
        nameof(CertificateInfo.Erased),
        nameof(CertificateInfo.Deleted),
        nameof(CertificateInfo.IsAsImported),
        nameof(CertificateInfo.BlockedBy),
    ];

    private static readonly PropertyInfo[] s_fields = Array.FindAll(typeof(CertificateInfo).GetProperties(), property =>
        property.CanWrite && !s_bookkeeping.Contains(property.Name)
    );

    private static readonly DateTimeOffset s_time = DateTimeOffset.UnixEpoch.AddYears(80);

    private readonly EventSession _session = new(Guid.NewGuid(), s_time, s_time.AddHours(1));
    private TallyWorld _world = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string Slug => _world.Slug;

    private Tickets Tickets => Get<Tickets>();

    public async ValueTask InitializeAsync()
    {
        _world = await shared.CreateWorldAsync();
        await Get<EventSessionStore>().AddAsync(Slug, [_session], Cancellation);
    }

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    /// <remarks>The test of an undo relies on this edit to remove a value first.</remarks>
    [Fact]
    public Task From_BlankTicket_RemovesEachField() =>
        AssertEachAsync(
            "TicketEdit.From, for a blank ticket,",
            async (field, value) =>
            {
                var ticket = await IssueAsync(CreateEdit(field, value));
                var blanked = TicketEdit.From(CreateBlank()).ApplyTo(ticket);
                return blanked.Pass is { ExtraEntries: 0 } ? blanked with { Pass = null } : blanked;
            },
            isRemoved: _ => true
        );

    [Fact]
    public Task Save_InBulk_StoresEachField() => AssertEachAsync("A bulk save", async (field, value) =>
        {
            var ticket = new NewTicket(Guid.NewGuid(), CreateEdit(field, value));
            await Tickets.IssueAsync(Slug, [ticket], Cancellation);
            return await ReadAsync(ticket.Id);
        });

    [Fact]
    public Task Change_FollowedByAnEmptyOne_StoresAndKeepsEachField() =>
        AssertEachAsync("A change", async (field, value) =>
        {
            var blank = await IssueAsync(new());
            await Tickets.ChangeAsync(Slug, blank.Id, CreateEdit(field, value));
            return (await Tickets.ChangeAsync(Slug, blank.Id, new())).Certificate!;
        });

    [Fact]
    public Task Replace_Ticket_KeepsEachFieldButTheBarcodes() =>
        AssertEachAsync(
            "A replacement",
            async (field, value) =>
            {
                var lost = await IssueAsync(CreateEdit(field, value));
                return await ReadAsync((await Tickets.ReplaceAsync(Slug, lost.Id))!.Value);
            },
            isRemoved: IsBarcodes
        );

    /// <remarks>The booking is the buyer's, and <see cref="BookingRules.Transfer"/> decides whether it stays.</remarks>
    [Fact]
    public Task Transfer_Ticket_RemovesThePersonalFieldsAndKeepsTheOthers() =>
        AssertEachAsync(
            "A transfer",
            async (field, value) =>
            {
                var transferred = await TransferAsync(await IssueAsync(CreateEdit(field, value)));
                return transferred with { Booking = null };
            },
            isRemoved: field => IsBarcodes(field) || IsPersonal(field)
        );

    [Fact]
    public Task Undo_OfAChange_RestoresEachField() => AssertEachAsync("The undo of a change", async (field, value) =>
        {
            var former = await IssueAsync(CreateEdit(field, value));
            await Tickets.ChangeAsync(
                Slug,
                former.Id,
                TicketEdit.From(CreateBlank()) with
                {
                    Origin = EditOrigin.Import,
                }
            );
            await Tickets.RestoreAsync(former);
            return await ReadAsync(former.Id);
        });

    [Fact]
    public Task Undo_OfATransfer_RestoresEachFieldButTheBarcodes() =>
        AssertEachAsync(
            "The undo of a transfer",
            async (field, value) =>
            {
                var former = await IssueAsync(CreateEdit(field, value));
                var returned = await Tickets.TransferBackAsync(await TransferAsync(former), former);
                return await ReadAsync(returned.Certificate!.Id);
            },
            isRemoved: IsBarcodes
        );

    [Fact]
    public Task Undo_OfATransferThatSetAField_RemovesItAgain() =>
        AssertEachAsync(
            "The undo of a transfer",
            async (field, value) =>
            {
                var former = await IssueAsync(new());
                var transferred = await Tickets.TransferAsync(Slug, former.Id, CreateEdit(field, value));
                var returned = await Tickets.TransferBackAsync(transferred.Certificate!, former);
                var stored = await ReadAsync(returned.Certificate!.Id);
                return stored.Pass is { ExtraEntries: 0 } ? stored with { Pass = null } : stored;
            },
            isRemoved: _ => true
        );

    [Fact]
    public Task Restore_OfABackup_ExtractsEachFieldFromTheReplacedDatabase() =>
        AssertEachAsync("The restore of a backup", async (field, value) =>
        {
            var ticket = await IssueAsync(CreateEdit(field, value));
            var (table, key, columns) = TallyingRestoreKinds.Certificates;
            var row = await Get<Tables>()
                .FindAsync<CertificateRow>(
                    $"SELECT {CertificateRow.Columns} FROM (SELECT {key}, {columns} FROM {table}) WHERE certificate = @Id",
                    new { ticket.Id },
                    Cancellation
                );
            return row!.ToCertificate();
        });

    [Fact]
    public Task Erase_Attendee_RemovesExactlyThePersonalFields() =>
        AssertEachAsync(
            "The erasure of an attendee",
            async (field, value) =>
            {
                var ticket = await IssueAsync(CreateEdit(field, value));
                await Tickets.EraseAsync(Slug, ticket.Id, revoke: true);
                return await ReadAsync(ticket.Id);
            },
            isRemoved: IsPersonal
        );

    [Fact]
    public Task Erase_InBulk_RemovesExactlyThePersonalFields() =>
        AssertEachAsync(
            "The erasure of a campaign",
            async (field, value) =>
            {
                var ticket = await IssueAsync(CreateEdit(field, value));
                await Get<Tables>()
                    .WriteAsync(
                        $"UPDATE tally_certificate SET {CertificateRow.ErasePersonalDataSql} WHERE certificate = @Id",
                        new { ticket.Id },
                        Cancellation
                    );
                return await ReadAsync(ticket.Id);
            },
            isRemoved: IsPersonal
        );

    private static bool IsPersonal(PropertyInfo field) => !field.IsDefined(typeof(KeptOnErasureAttribute));

    /// <remarks>Barcodes are credentials, so they end with their certificate.</remarks>
    private static bool IsBarcodes(PropertyInfo field) => field.Name == nameof(CertificateInfo.Barcodes);

    /// <summary>Returns the edit that sets one field.</summary>
    private static TicketEdit CreateEdit(PropertyInfo field, object value)
    {
        switch (field.Name)
        {
            case nameof(CertificateInfo.Data):
                return new(Fields: new((ImmutableArray<TextPair>)value, []));
            case nameof(CertificateInfo.Metadata):
                return new(Fields: new([], (ImmutableArray<TextPair>)value));
            case nameof(CertificateInfo.ValidityStart):
                return new(Validity: new((DateTimeOffset)value, End: null));
            case nameof(CertificateInfo.ValidityEnd):
                return new(Validity: new(Start: null, (DateTimeOffset)value));
        }

        var property = typeof(TicketEdit).GetProperty(field.Name);
        Assert.True(property is not null, $"TicketEdit has no property {field.Name}.");
        var edit = new TicketEdit();
        property.SetValue(edit, value);
        return edit;
    }

    /// <param name="run">Gives a new ticket a value in one field, and returns it at the end of the path.</param>
    /// <param name="isRemoved">Selects the fields that must be blank then. The others must have that value.</param>
    private async Task AssertEachAsync(
        string path,
        Func<PropertyInfo, object, Task<CertificateInfo>> run,
        Func<PropertyInfo, bool>? isRemoved = null
    )
    {
        var faults = new List<string>();
        foreach (var field in s_fields)
        {
            var value = CreateSample(field);
            var expected = ColumnTypes.ToJson(isRemoved?.Invoke(field) is true ? field.GetValue(CreateBlank()) : value);
            var actual = ColumnTypes.ToJson(field.GetValue(await run(field, value)));
            if (actual != expected)
            {
                faults.Add($"{path} leaves {field.Name} as {actual}, but it must be {expected}.");
            }
        }

        Assert.True(faults.Count == 0, string.Join('\n', faults));
    }

    private object CreateSample(PropertyInfo field)
    {
        var type = Nullable.GetUnderlyingType(field.PropertyType) ?? field.PropertyType;
        object[] samples =
        [
            "sample",
            true,
            7,
            7L,
            7.5,
            s_time,
            DateOnly.FromDateTime(s_time.Date),
            _session.Id,
            ImmutableArray.Create(new TextPair("diet", "none")),
            new BarcodeHash[] { new($"{Guid.NewGuid():N}", IsGuessable: false) },
            new Booking(Guid.NewGuid(), "ORD7", "Jo Falk", "jo@example.org"),
            new Pass([], ExtraEntries: 7),
            .. type.IsEnum ? Enum.GetValues(type).Cast<object>().TakeLast(1) : [],
        ];
        return Array.Find(samples, type.IsInstanceOfType)
            ?? throw new InvalidOperationException($"Add a sample for {field.Name}, or list it as bookkeeping.");
    }

    private CertificateInfo CreateBlank() => CertificateEdits.CreateBlank(Guid.Empty, Slug);

    private async Task<CertificateInfo> IssueAsync(TicketEdit details) =>
        (await Tickets.IssueAsync(Slug, new NewTicket(Guid.NewGuid(), details))).Certificate!;

    private async Task<CertificateInfo> TransferAsync(CertificateInfo ticket) =>
        await ReadAsync((await Tickets.TransferAsync(Slug, ticket.Id, new())).Certificate!.Id);

    private async Task<CertificateInfo> ReadAsync(Guid id) =>
        (await Get<TicketStore>().FindAsync(Slug, id, Cancellation))!;

    private T Get<T>()
        where T : notnull => _world.Cluster.Services.GetRequiredService<T>();
}
