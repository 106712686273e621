using Actors.Api.Printing;
using Actors.Api.StaffConsole.Components;
using Actors.Api.StaffConsole.Home;
using Actors.Api.StaffConsole.Tallying.Common;

namespace Actors.Api.StaffConsole.Printing;

/// <summary>Adds the printing module to the console.</summary>
internal static class PrintingConsole
{
    private static readonly ConsoleModule s_module = new(
        PrintingGrainModule.Product,
        typeof(PrintingConsole),
        Icons.Named("printer"),
        Translatable("Printing"),
        Translatable("Visitors upload documents and collect them at a print terminal."),
        Translatable(
            "Switch off printing? Print terminals disconnect, uploads stop, and emails to the print mailbox stay unread. Paired scanners still queue badges, which print if you switch printing on again within 30 minutes."
        )
    );

    public static void AddPrintingConsole(this IServiceCollection services)
    {
        services.AddSingleton(s_module);
        services.AddSingleton(
            new MenuEntry(
                TranslatableIn("menu section", "Printing"),
                Icons.Named("printer"),
                PrintingGrainModule.Product,
                [
                    new("print/files", PrintScopes.FileService, Translatable("Files")),
                    new("print/refunds", PrintScopes.FileService, Translatable("Refunds")),
                    new("print/members", PrintScopes.UserUpdate, Translatable("Members")),
                    new("print/groups", PrintScopes.UserUpdate, Translatable("Groups")),
                    new("print/guests", PrintScopes.UserUpdate, TranslatableIn("printing", "Guests")),
                    new("print/terminals", PrintScopes.TerminalService, Translatable("Print terminals")),
                    new("print/terminals/statistics", PrintScopes.TerminalService, Translatable("Statistics")),
                ]
            )
        );
        services.AddSingleton<IHomeContributor, PrintingHome>();
        services.AddSingleton(new SlotContent(ConsoleSlots.HomeSide, typeof(TerminalsCard), Order: 1));
        services.AddSingleton(new SlotContent(ConsoleSlots.MemberNumberLabel, typeof(MemberNumberCard)));
        services.AddSingleton(new SlotContent(TallyingSlots.TicketActions, typeof(PrintBadgeButton)));
        services.AddSingleton(new SlotContent(TallyingSlots.ReaderActions, typeof(BadgePrinterButton)));
    }
}
