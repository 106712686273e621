namespace Actors.ApiKit;

/// <summary>A personal printer and the member who owns it.</summary>
/// <param name="PagePath">The API path that returns the printer's details and jobs.</param>
/// <param name="IppUrl">The URL to which IPP requests are sent.</param>
internal sealed record TestPrinter(string PagePath, string IppUrl, (long Id, string Number) Member);
