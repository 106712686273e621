namespace Actors.Api.StaffConsole.Administration;

/// <summary>
/// The card on the Organisation tab in which staff enter their word for the member number. A module that shows
/// <see cref="OrganisationDetails.MemberNumberLabel"/> registers it.
/// </summary>
/// <param name="Module">The module without which the card is hidden.</param>
internal sealed record MemberNumberCard(ProductModule Module, LocalizableText Title);
