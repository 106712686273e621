namespace Actors.Api.Tests.Printing;

/// <summary>A personal printer and its member.</summary>
/// <param name="Page">The path of the printer's page.</param>
/// <param name="Address">Its IPP address.</param>
internal sealed record TestPrinter(string Page, string Address, (long Id, string Number) Member);
