namespace Actors.TestKit;

/// <summary>An event of <see cref="FakePretix"/>, and what its organiser and buyers can do.</summary>
public sealed class FakePretixEvent
{
    private const long AppDeviceId = 1;

    private readonly FakePretix _pretix;

    internal FakePretixEvent(FakePretix pretix, string slug, string name)
    {
        _pretix = pretix;
        Slug = slug;
        Name = name;
        Start = pretix.Now();
        Product = AddProduct("Regular");
        List = AddList("Main entrance");
    }

    public string Slug { get; }

    public string Name { get; }

    public DateTimeOffset Start { get; set; }

    /// <summary>The product "Regular".</summary>
    public FakePretixProduct Product { get; }

    /// <summary>The list "Main entrance", which admits all products.</summary>
    public FakePretixList List { get; }

    public ImmutableList<FakePretixProduct> Products { get; set; } = [];

    public ImmutableList<FakePretixList> Lists { get; set; } = [];

    public ImmutableList<FakePretixDate> Dates { get; private set; } = [];

    public ImmutableList<FakePretixOrder> Orders { get; private set; } = [];

    public FakePretixProduct AddProduct(string name)
    {
        Products = Products.Add(new(_pretix.NextId(), name));
        return Products[^1];
    }

    public FakePretixList AddList(string name)
    {
        Lists = Lists.Add(new(_pretix.NextId(), name));
        return Lists[^1];
    }

    /// <summary>Adds a date, which makes the event a series.</summary>
    public FakePretixDate AddDate(string name, DateTimeOffset start)
    {
        Dates = Dates.Add(new(_pretix.NextId(), name, start));
        return Dates[^1];
    }

    /// <summary>Places a paid order for one ticket. <paramref name="configure"/> runs before it is visible.</summary>
    public FakePretixTicket Sell(string? name, Action<FakePretixTicket>? configure = null)
    {
        lock (_pretix.Gate)
        {
            var number = _pretix.NextId();
            var order = new FakePretixOrder($"A{number:0000}", _pretix.Now()) { Email = $"buyer{number}@example.org" };
            Orders = Orders.Add(order);
            return AddTicket(order, name, configure);
        }
    }

    public FakePretixTicket AddTicket(FakePretixOrder order, string? name, Action<FakePretixTicket>? configure = null)
    {
        lock (_pretix.Gate)
        {
            var ticket = new FakePretixTicket(_pretix.NextId(), order, Product) { Name = name };
            order.Tickets = order.Tickets.Add(ticket);
            order.LastModified = _pretix.Now();
            configure?.Invoke(ticket);
            return ticket;
        }
    }

    /// <summary>Changes a ticket or its order atomically, and marks the order as modified.</summary>
    public void Change(FakePretixTicket ticket, Action<FakePretixTicket> change)
    {
        lock (_pretix.Gate)
        {
            ticket.Order.LastModified = _pretix.Now();
            change(ticket);
        }
    }

    /// <summary>Records a scan by pretix's own app, by default an entry on <see cref="List"/> now.</summary>
    public FakePretixCheckin Scan(
        FakePretixTicket ticket,
        string type = "entry",
        DateTimeOffset? time = null,
        FakePretixList? list = null
    )
    {
        var scannedAt = FakePretix.ToMicroseconds(time ?? _pretix.Now());
        var scan = new FakePretixCheckin(_pretix.NextId(), (list ?? List).Id, type, scannedAt, AppDeviceId);
        Change(ticket, changed => changed.Log = changed.Log.Add(scan));
        return scan;
    }

    /// <summary>Annuls a scan, which then vanishes from its order.</summary>
    public void Annul(FakePretixTicket ticket, FakePretixCheckin scan) =>
        Change(ticket, changed => changed.Log = changed.Log.Replace(scan, scan with { IsSuccessful = false }));
}

/// <summary>A date of an event series, which pretix calls a subevent.</summary>
public sealed record FakePretixDate(long Id, string Name, DateTimeOffset Start);
