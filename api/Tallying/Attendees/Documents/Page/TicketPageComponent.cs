using Microsoft.AspNetCore.Components;

namespace Actors.Api.Tallying.Attendees;

/// <summary>The base class of the ticket page and its parts.</summary>
public abstract class TicketPageComponent : PublicComponent
{
    [Parameter, EditorRequired]
    public IssuedTicket Ticket { get; set; } = null!;

    /// <param name="link">One of the ticket's links, all of which have a query.</param>
    protected string WithLanguage(string link, Language? other = null) => $"{link}&language={(other ?? Language).Code}";
}
