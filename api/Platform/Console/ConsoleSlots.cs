namespace Actors.Api.StaffConsole;

/// <summary>The places in the platform's pages for which a module can register a <see cref="SlotContent"/>.</summary>
/// <remarks>In the home page's columns, <see cref="Home.Today"/> is available as a cascading parameter.</remarks>
public static class ConsoleSlots
{
    /// <summary>Urgent messages at the top of every page.</summary>
    public const string Alerts = nameof(Alerts);

    /// <summary>Buttons beside the home page's title.</summary>
    public const string HomeActions = nameof(HomeActions);

    /// <summary>The top of the home page's main column.</summary>
    public const string HomeTop = nameof(HomeTop);

    /// <summary>The bottom of the home page's main column.</summary>
    public const string HomeBottom = nameof(HomeBottom);

    /// <summary>Cards in the home page's side column.</summary>
    public const string HomeSide = nameof(HomeSide);

    /// <summary>Rows in the home page's list of queues.</summary>
    public const string HomeDeliveries = nameof(HomeDeliveries);

    /// <summary>The field for the profile's member number label. Parameters: Value and ValueChanged.</summary>
    public const string MemberNumberLabel = nameof(MemberNumberLabel);

    /// <summary>The field for the websites that may embed forms. Parameters: Value and ValueChanged.</summary>
    public const string EmbeddingSites = nameof(EmbeddingSites);

    /// <summary>Cards on the page of connection tests.</summary>
    public const string ConnectionTests = nameof(ConnectionTests);

    /// <summary>Cards on the page of secrets.</summary>
    public const string Secrets = nameof(Secrets);

    /// <summary>Returns the place beside the menu entry that leads to a <see cref="MenuPage.Path"/>.</summary>
    public static string GetMenuTag(string path) => $"MenuTag:{path}";
}
