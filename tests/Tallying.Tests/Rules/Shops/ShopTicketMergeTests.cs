namespace Actors.Tallying.Tests.Rules;

public sealed class ShopTicketMergeTests
{
    private static readonly CertificateSecret s_secret = new([1, 2, 3]);
    private static readonly ShopTicketValues s_paid = new(
        ShopTicketState.Valid,
        "Ada",
        "",
        Booking: null,
        "regular",
        "",
        new(Start: null, End: null)
    );
    private static readonly ShopTicketValues s_unpaid = s_paid with { State = ShopTicketState.Unpaid };

    private ShopTicketRow _row = new("1", Guid.NewGuid(), IsAdopted: false);
    private CertificateInfo? _ticket;

    private CertificateInfo Ticket => _ticket!;

    [Theory]
    [InlineData(ShopTicketState.Valid)]
    [InlineData(ShopTicketState.Cancelled)]
    public void Merge_Unchanged_WritesNothing(ShopTicketState state)
    {
        var values = s_paid with { State = state, Validity = new(DateTimeOffset.UnixEpoch.AddSeconds(1.5), End: null) };
        Apply(values);

        var merge = Plan(values);

        Assert.Null(merge.Edit);
        Assert.Null(merge.Problem);
        Assert.Equal(_row, merge.RowAfterEdit);
    }

    [Fact]
    public void Merge_TicketInASession_IgnoresTheShopsValidity()
    {
        Apply(s_paid);
        _ticket = Ticket with { SessionId = Guid.NewGuid(), ValidityEnd = DateTimeOffset.UnixEpoch.AddDays(1) };

        var merge = Plan(s_paid with { Validity = new(Start: null, DateTimeOffset.UnixEpoch.AddDays(9)) });

        Assert.Null(merge.Edit);
        Assert.Null(merge.Problem);
    }

    [Fact]
    public void Merge_BlockedByStaff_IsNotUnblockedByAPayment()
    {
        Apply(s_paid);
        _ticket = Ticket with { Blocked = true };
        Apply(s_unpaid);

        Assert.Equal(ShopProblemKind.RefusedHere, Apply(s_paid).Problem);
        Assert.True(Ticket.Blocked);
    }

    [Fact]
    public void Merge_WithdrawnTicketThatAnImportHasBlocked_TakesTheBlockOver()
    {
        Apply(s_paid);
        _ticket = Ticket with { Blocked = true, BlockedBy = BlockOrigin.Import };

        var edit = Plan(s_unpaid).Edit!.ToEdit();

        Assert.Equal(BlockOrigin.Decision, edit.ApplyTo(Ticket).BlockedBy);
    }

    [Fact]
    public void Merge_UnblockedByStaff_StaysValidUntilTheStateChanges()
    {
        Apply(s_unpaid);
        _ticket = Ticket with { Blocked = false };

        Assert.Null(Apply(s_unpaid).Edit);
        Apply(s_paid with { State = ShopTicketState.Cancelled });
        Assert.True(Ticket.Blocked);
    }

    [Fact]
    public void Merge_RenamedByStaff_KeepsTheNameAndReportsOnlyARealConflict()
    {
        Apply(s_paid);
        _ticket = Ticket with { Data = [new("name", "Grace")] };

        Assert.Null(Apply(s_paid with { Type = "vip" }).Problem);
        Assert.Equal(ShopProblemKind.EditKept, Apply(s_paid with { Type = "vip", Name = "Alan" }).Problem);
        Assert.Equal(("Grace", "vip"), (Ticket.ReadHolder().Name.Full, Ticket.Type));
    }

    [Fact]
    public void Merge_Reissued_ReplacesOnlyTheShopsBarcode()
    {
        Apply(s_paid);
        _ticket = Ticket with { Barcodes = [.. Ticket.Barcodes!, s_secret.HashBarcode("wristband")] };

        Apply(s_paid, "second");

        Assert.Equal([s_secret.HashBarcode("wristband"), s_secret.HashBarcode("second")], Ticket.Barcodes!);
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public void Merge_AfterACrash_FollowsTheShop(bool wasTicketSaved, bool changesBack)
    {
        var changed = s_unpaid with { Name = "ADA" };
        Apply(s_paid);
        _row = (wasTicketSaved ? Apply(changed, "second") : Plan(changed, "second")).RowBeforeEdit;

        var latest = changesBack ? s_paid : changed;
        Assert.Null(Apply(latest, "third").Problem);

        Assert.Equal((latest.Name, !changesBack), (Ticket.ReadHolder().Name.Full, Ticket.Blocked));
        Assert.Equal(s_secret.HashBarcode("third"), Assert.Single(Ticket.Barcodes!));
    }

    private ShopTicketMerge Plan(ShopTicketValues values, string barcode = "first")
    {
        var match = new ShopTicketMatch(
            new("1", barcode, "1", values.State),
            _row,
            _ticket is null ? null : new TicketUsage(_ticket)
        );
        return new(s_secret, match with { Barcode = s_secret.HashBarcode(barcode) }, values);
    }

    private ShopTicketMerge Apply(ShopTicketValues values, string barcode = "first")
    {
        var merge = Plan(values, barcode);
        if (merge.Edit?.ToEdit() is { } edit)
        {
            _ticket = CertificateEdits.Apply(_ticket ?? CertificateEdits.CreateBlank(_row.Certificate, "fair"), edit);
        }

        _row = merge.RowAfterEdit;
        return merge;
    }
}
