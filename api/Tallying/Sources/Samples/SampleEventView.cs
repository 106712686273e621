namespace Actors.Api.Tallying.Sources;

/// <summary>The sample event, with links that let the user check a ticket in.</summary>
/// <param name="ScannerUrl">The scanner that no simulated door uses.</param>
/// <param name="SecondScannerUrl">Another such scanner.</param>
/// <param name="TicketUrl">The page of a ticket that no simulated door scans.</param>
internal sealed record SampleEventView(string ScannerUrl, string SecondScannerUrl, string TicketUrl);
