namespace Actors.Api.Tests.Printing;

/// <summary>A personal printer and the member who owns it.</summary>
/// <param name="Page">The API path that returns the printer's details and jobs.</param>
/// <param name="Address">The URL to which IPP requests are sent.</param>
internal sealed record TestPrinter(string Page, string Address, (long Id, string Number) Member);
