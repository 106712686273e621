namespace Actors.Tallying.Sources;

/// <summary>Merges a shop's ticket into its certificate, without undoing what staff have changed.</summary>
internal sealed class ShopTicketMerge
{
    private readonly ShopTicketMatch _match;
    private readonly CertificateInfo? _current;
    private readonly ShopBaseline _before;
    private readonly ShopBaseline _during;
    private readonly ShopBaseline _after;
    private readonly bool _isTransfer;

    /// <summary>Whether staff transferred the ticket, so that the shop's values are a former holder's.</summary>
    private readonly bool _namesFormerHolder;

    /// <summary>The first certificate of the person whom the shop now names. An erasure is looked up by it.</summary>
    private readonly Guid _firstCertificate;

    public ShopTicketMerge(CertificateSecret secret, ShopTicketMatch match, ShopTicketValues wanted)
    {
        _match = match;
        _current = match.Current?.Ticket;
        _before = ShopBaseline.From(secret, match.Row);
        _during = ShopBaseline.From(secret, match.Row);
        _after = ShopBaseline.From(secret, match.Row);
        var isSuccessor = _before.Has(ShopField.Successor, $"{match.CertificateId}");
        var isPassedOn =
            match.WasTransferred
            && !isSuccessor
            && !NameKey.AreSame(_current?.ReadHolder().Name.Full ?? "", wanted.Name ?? "");
        var mayTransfer = !isPassedOn || (wanted.Name is { } name && IsNews(ShopField.Name, name));
        _isTransfer =
            _current is not null && !match.Ticket.IsPartial && mayTransfer && DetectTransfer(_current, wanted);
        _namesFormerHolder = isPassedOn && !_isTransfer;
        _firstCertificate = isSuccessor ? match.CertificateId : match.Row.Certificate;
        _after.Remove(ShopField.Successor);
        if (_isTransfer)
        {
            _firstCertificate = secret.GetReplacementId(match.CertificateId);
            _during.Add(ShopField.Successor, $"{_firstCertificate}");
        }

        if (wanted.OrderCode is { } code)
        {
            _after.Set(ShopField.Order, code);
        }

        Edit = CreateEdit(wanted);
    }

    /// <summary>The change to save, or null if there is none.</summary>
    public BookedTicketEdit? Edit { get; }

    /// <summary>
    /// The change to save before a transfer, or null. It frees the shop's former barcode, which the revoked certificate
    /// would keep even if the shop returned to it.
    /// </summary>
    public BookedTicketEdit? Release { get; private set; }

    public ShopProblemKind? Problem { get; private set; }

    /// <summary>The row to store before the edit. It is right whether or not a crash prevents the edit.</summary>
    public ShopTicketRow RowBeforeEdit => _during.WriteTo(_match.Row);

    public ShopTicketRow RowAfterEdit => _after.WriteTo(_match.Row with { Certificate = _firstCertificate });

    /// <summary>Returns whether the buyer that a ticket got from the shop has been removed here.</summary>
    public static bool HasLostBuyer(CertificateSecret secret, ShopTicketMatch match)
    {
        var baseline = ShopBaseline.From(secret, match.Row);
        return match.Current?.Ticket.Booking is { BuyerName: "", BuyerEmail: "" } booking
            && baseline.Knows(ShopField.Booking)
            && !baseline.Has(ShopField.Booking, Format(booking));
    }

    private static string Format(Booking? booking) =>
        booking is null ? "" : $"{booking.Reference}\n{booking.BuyerName}\n{booking.BuyerEmail}";

    private static string Format(DateTimeOffset? start, DateTimeOffset? end) =>
        (start ?? end) is null
            ? ""
            : string.Create(CultureInfo.InvariantCulture, $"{start?.ToUnixTimeSeconds()}/{end?.ToUnixTimeSeconds()}");

    /// <summary>Returns the owner with those of the shop's values that apply.</summary>
    private static TicketOwner Follow(
        TicketOwner owner,
        ShopTicketValues wanted,
        Func<ShopField, string, string, bool> applies
    ) =>
        new(
            wanted.Name is { } name && applies(ShopField.Name, owner.Name, name) ? name : owner.Name,
            wanted.Email is { } email && applies(ShopField.Email, owner.Email, email) ? email : owner.Email,
            wanted.Booking is { } booking && applies(ShopField.Booking, Format(owner.Booking), Format(booking))
                ? booking
                : owner.Booking
        );

    /// <summary>Returns whether the shop has given the ticket to another person.</summary>
    /// <remarks>
    /// A change is a transfer if an import would suggest that, or if it is doubtful and the barcode is new too. Those
    /// two can arrive in different polls, so each is remembered for as long as the certificate is the current one.
    /// </remarks>
    private bool DetectTransfer(CertificateInfo ticket, ShopTicketValues wanted)
    {
        var id = $"{ticket.Id}";
        var owner = TicketOwner.From(ticket);

        // A name that the shop has removed stays on the ticket, but may no longer be its holder's.
        var name = wanted.Name ?? (_before.Has(ShopField.Name, owner.Name) ? "" : null);
        if (HolderChangeRules.MayBeAnotherPerson(owner, Follow(owner, wanted with { Name = name }, IsChangedInShop)))
        {
            Remember(ShopField.Renamed);
        }

        if (_match.Barcode is { } barcode && !(ticket.Barcodes ?? []).Contains(barcode))
        {
            Remember(ShopField.Reissued);
        }

        var next = Follow(owner, wanted, MayOverwrite);
        return (_during.Has(ShopField.Renamed, id) && _during.Has(ShopField.Reissued, id))
            || HolderChangeRules.IsTransferWithoutAsking(owner, next);

        void Remember(ShopField field)
        {
            _during.Set(field, id);
            _after.Set(field, id);
        }

        bool IsChangedInShop(ShopField field, string current, string value) =>
            FindOrigin(field, current, value) is not ChangeOrigin.Here;
    }

    private BookedTicketEdit? CreateEdit(ShopTicketValues wanted)
    {
        // A session sets the validity, so a difference from the shop is not an edit to report.
        var stated = _current?.SessionId is null ? wanted.Validity : null;
        var validity = Merge(
            ShopField.Validity,
            Format(_current?.ValidityStart, _current?.ValidityEnd),
            stated is null ? null : Format(stated.Start, stated.End)
        );
        var booking = Merge(
            ShopField.Booking,
            Format(_current?.Booking),
            wanted.Booking is null ? null : Format(wanted.Booking)
        );

        // A resold ticket stays in its order, whose buyer can download it from the shop anyway.
        var keptBooking = _isTransfer ? _current?.Booking : null;
        var edit = new TicketEdit(
            Name: MergePersonal(ShopField.Name, _current?.NameOrEmpty, wanted.Name),
            Email: _namesFormerHolder ? null : MergePersonal(ShopField.Email, _current?.Email, wanted.Email),
            Validity: validity is null ? null : wanted.Validity,
            Type: Merge(ShopField.Type, _current?.Type, wanted.Type),
            Note: MergePersonal(ShopField.Note, _current?.Note, wanted.Note),
            Blocked: MergeBlock(wanted.State),
            Barcodes: _match.Ticket.IsPartial || _namesFormerHolder ? null : MergeBarcodes(),
            Booking: booking is null ? keptBooking : wanted.Booking
        );
        var ticket = new BookedTicket(_match.CertificateId, edit, IsTransfer: false);
        return edit == new TicketEdit()
            ? null
            : new(ticket, _current, Booking: null, WasTransferred: false) { ForcesTransfer = _isTransfer };
    }

    /// <summary>A new holder gets only the shop's value, because an edit by staff was about the former one.</summary>
    private string? MergePersonal(ShopField field, string? current, string? wanted) =>
        _isTransfer ? Overwrite(field, current ?? "", wanted ?? "") : Merge(field, current, wanted);

    /// <returns>The value to write, or null to keep the current one.</returns>
    private string? Merge(ShopField field, string? current, string? wanted)
    {
        current ??= "";
        if (wanted is null)
        {
            return null;
        }

        ChangeOrigin? origin = current == wanted ? null : FindOrigin(field, current, wanted);
        if (origin is ChangeOrigin.Source)
        {
            return Overwrite(field, current, wanted);
        }

        if (origin is ChangeOrigin.Both)
        {
            Problem ??= ShopProblemKind.EditKept;
            return null;
        }

        _during.Set(field, wanted);
        _after.Set(field, wanted);
        return null;
    }

    private string Overwrite(ShopField field, string current, string wanted)
    {
        _during.Add(field, current);
        _during.Add(field, wanted);
        _after.Set(field, wanted);
        return wanted;
    }

    private bool IsNews(ShopField field, string wanted) =>
        _before.Knows(field)
            ? !_before.Has(field, wanted)
            : wanted.Length > 0 && field is not (ShopField.Type or ShopField.Booking);

    private bool MayOverwrite(ShopField field, string current, string wanted) =>
        FindOrigin(field, current, wanted) is ChangeOrigin.Source;

    /// <summary>A shop cannot ask the user, so this also settles the values that have no baseline.</summary>
    private ChangeOrigin FindOrigin(ShopField field, string current, string wanted)
    {
        var origin = ThreeWayComparison.FindOrigin(_before, field, current, wanted);
        if (origin is not ChangeOrigin.Unknown)
        {
            return origin;
        }

        // The shop is newer than a file that was exported from it, but staff chose the types when they imported it.
        var isAsImported = _current is { Revision: 1 } && _current.Id == _match.Row.Certificate;
        if (isAsImported && wanted.Length > 0 && field != ShopField.Type)
        {
            return ChangeOrigin.Source;
        }

        return IsNews(field, wanted) ? ChangeOrigin.Both : ChangeOrigin.Here;
    }

    private bool? MergeBlock(ShopTicketState state)
    {
        var isBlocked = _current is { Blocked: true };
        var blocks = state != ShopTicketState.Valid;

        // An outdated file would otherwise lift its block from a ticket that the shop has withdrawn too.
        var takesOver = blocks && _current is { BlockedBy: BlockOrigin.Import };
        var isOurBlock = isBlocked && (_before.Knows(ShopField.Block) || _match.IsBlockedByImport || takesOver);
        var isNewState = !_before.Has(ShopField.State, $"{state}");
        if (isNewState)
        {
            _during.Remove(ShopField.State);
        }

        _after.Set(ShopField.State, $"{state}");
        _after.Remove(ShopField.Block);
        var isStaffDecision = isBlocked ? !isOurBlock : blocks && !isNewState;
        if (isStaffDecision)
        {
            if (isBlocked != blocks)
            {
                Problem = isBlocked ? ShopProblemKind.RefusedHere : ShopProblemKind.EditKept;
            }

            return null;
        }

        if (blocks || isBlocked)
        {
            _during.Add(ShopField.Block, "");
        }

        if (blocks)
        {
            _after.Add(ShopField.Block, "");
        }

        return blocks == isBlocked && !takesOver ? null : blocks;
    }

    /// <summary>
    /// Replaces the shop's former barcode. Those that staff added, such as a wristband, stay with their holder.
    /// </summary>
    private BarcodeHash[]? MergeBarcodes()
    {
        var current = _current?.Barcodes ?? [];
        var next = current.Where(barcode => !_before.Has(ShopField.Barcode, barcode.Value)).ToList();
        if (_isTransfer)
        {
            var release = new BookedTicket(_match.CertificateId, new TicketEdit(Barcodes: [.. next]));
            Release = new(release, _current, Booking: null, WasTransferred: false);
            next.Clear();
        }

        _after.Remove(ShopField.Barcode);
        if (_match.Barcode is { } wanted)
        {
            next.Add(wanted);
            _during.Add(ShopField.Barcode, wanted.Value);
            _after.Add(ShopField.Barcode, wanted.Value);
        }

        return !_isTransfer && Barcodes.AreSame([.. next], current) ? null : [.. next.Distinct()];
    }
}
