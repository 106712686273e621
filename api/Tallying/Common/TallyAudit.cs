namespace Actors.Api.Tallying.Common;

/// <summary>The actions that the audit log records for events and check-in.</summary>
internal static class TallyAudit
{
    public static readonly AuditAction CreateCampaign = new("tally.create_campaign", Translatable("Created an event"));
    public static readonly AuditAction SaveCampaign = new("tally.save_campaign", Translatable("Changed an event"));
    public static readonly AuditAction MoveEvent = new("tally.move_event", Translatable("Moved an event"));
    public static readonly AuditAction PreviewMove = new("tally.preview_move", Translatable("Previewed new dates"));
    public static readonly AuditAction SaveSignUpSettings = new(
        "tally.save_sign_up_settings",
        Translatable("Saved the sign-up settings")
    );
    public static readonly AuditAction PreviewSignUpSettings = new(
        "tally.preview_sign_up_settings",
        Translatable("Previewed sign-up settings")
    );
    public static readonly AuditAction UnpublishSignUp = new(
        "tally.unpublish_sign_up",
        Translatable("Unpublished a sign-up page")
    );
    public static readonly AuditAction AllowAttendanceCertificates = new(
        "tally.allow_attendance_certificates",
        Translatable("Switched certificates of attendance on or off")
    );
    public static readonly AuditAction DiscloseAnswers = new(
        "tally.disclose_answers",
        Translatable("Showed earlier sign-up answers to the desk and scanners")
    );
    public static readonly AuditAction RequireCertificateDates = new(
        "tally.require_certificate_dates",
        Translatable("Set the number of dates for a certificate of attendance")
    );
    public static readonly AuditAction ListSignUps = new("tally.list_sign_ups", Translatable("Viewed sign-ups"));
    public static readonly AuditAction ClearLostTickets = new(
        "tally.clear_lost_tickets",
        Translatable("Cleared the list of lost tickets")
    );
    public static readonly AuditAction ViewLostTickets = new(
        "tally.view_lost_tickets",
        Translatable("Viewed lost tickets"),
        consoleName: "ListLostTickets"
    );
    public static readonly AuditAction GivePlace = new(
        "tally.give_place",
        Translatable("Gave a place to a waiting person")
    );
    public static readonly AuditAction RemoveSignUp = new("tally.remove_sign_up", Translatable("Removed a sign-up"));
    public static readonly AuditAction CopyCampaign = new("tally.copy_campaign", Translatable("Copied an event"));
    public static readonly AuditAction ArchiveCampaign = new(
        "tally.archive_campaign",
        Translatable("Archived or restored an event")
    );
    public static readonly AuditAction PostponeAnonymisation = new(
        "tally.postpone_anonymisation",
        Translatable("Postponed anonymisation")
    );
    public static readonly AuditAction AnonymiseCampaign = new(
        "tally.anonymise_campaign",
        Translatable("Anonymised an event")
    );
    public static readonly AuditAction DeleteCampaign = new("tally.delete_campaign", Translatable("Deleted an event"));
    public static readonly AuditAction SetShopDevice = new(
        "tally.set_shop_device",
        Translatable("Entered a shop’s set-up code")
    );
    public static readonly AuditAction PreviewShop = new(
        "tally.preview_shop",
        Translatable("Previewed a shop’s tickets")
    );
    public static readonly AuditAction ConnectShop = new("tally.connect_shop", Translatable("Connected a ticket shop"));
    public static readonly AuditAction SynchroniseShop = new(
        "tally.synchronise_shop",
        Translatable("Synchronised a ticket shop")
    );
    public static readonly AuditAction DisconnectShop = new(
        "tally.disconnect_shop",
        Translatable("Disconnected a ticket shop")
    );
    public static readonly AuditAction AddSessions = new(
        "tally.add_sessions",
        Translatable("Added sessions to an event")
    );
    public static readonly AuditAction ExtendSeries = new(
        "tally.extend_series",
        Translatable("Extended a series of sessions")
    );
    public static readonly AuditAction ChangeSession = new(
        "tally.change_session",
        Translatable("Changed a session of an event")
    );
    public static readonly AuditAction DeleteSessions = new(
        "tally.delete_sessions",
        Translatable("Deleted unused sessions"),
        consoleName: "DeleteUnusedSessions"
    );
    public static readonly AuditAction CallOffSession = new(
        "tally.call_off_session",
        Translatable("Called off a session")
    );
    public static readonly AuditAction CallOffEvent = new("tally.call_off_event", Translatable("Called off an event"));
    public static readonly AuditAction TellWaitingList = new(
        "tally.tell_waiting_list",
        Translatable("Told the waiting list of a move")
    );
    public static readonly AuditAction SaveZone = new("tally.save_zone", Translatable("Saved a zone"));
    public static readonly AuditAction CloseZone = new("tally.close_zone", Translatable("Closed a zone"));
    public static readonly AuditAction ReopenZone = new("tally.reopen_zone", Translatable("Reopened a zone"));
    public static readonly AuditAction SaveTicketType = new(
        "tally.save_ticket_type",
        Translatable("Saved a ticket type")
    );
    public static readonly AuditAction DeleteTicketType = new(
        "tally.delete_ticket_type",
        Translatable("Deleted a ticket type")
    );
    public static readonly AuditAction SetTypeDays = new(
        "tally.set_type_days",
        Translatable("Chose the days of ticket types")
    );
    public static readonly AuditAction ApplyPreset = new(
        "tally.apply_preset",
        Translatable("Applied preset entry rules")
    );
    public static readonly AuditAction SaveBooking = new("tally.save_booking", Translatable("Saved a booking"));
    public static readonly AuditAction ViewBooking = new(
        "tally.view_booking",
        Translatable("Viewed a booking"),
        consoleName: "ListBookingAtDesk"
    );
    public static readonly AuditAction ListCertificates = new(
        "tally.list_certificates",
        Translatable("Viewed attendees")
    );
    public static readonly AuditAction SearchAtDesk = new(
        "tally.search_at_desk",
        Translatable("Searched for an attendee")
    );
    public static readonly AuditAction ViewAttendee = new(
        "tally.view_attendee",
        Translatable("Viewed an attendee"),
        consoleName: "GetAttendee"
    );
    public static readonly AuditAction ExportAttendance = new(
        "tally.export_attendance",
        Translatable("Exported attendees")
    );
    public static readonly AuditAction ExportRegister = new(
        "tally.export_register",
        Translatable("Exported the register")
    );
    public static readonly AuditAction TickDate = new("tally.tick_date", Translatable("Ticked a date in the register"));
    public static readonly AuditAction UntickDate = new(
        "tally.untick_date",
        Translatable("Unticked a date in the register")
    );
    public static readonly AuditAction ListRoll = new("tally.list_roll", Translatable("Viewed an attendance list"));
    public static readonly AuditAction ExportRoll = new(
        "tally.export_roll",
        Translatable("Exported an attendance list")
    );
    public static readonly AuditAction PreviewImport = new(
        "tally.preview_import",
        Translatable("Previewed an import"),
        consoleName: "Preview"
    );
    public static readonly AuditAction StartPeopleImport = new(
        "tally.start_people_import",
        Translatable("Started an import of attendees")
    );
    public static readonly AuditAction ImportPeople = new("tally.import_people", Translatable("Imported attendees"));
    public static readonly AuditAction SaveCertificate = new("tally.save_certificate", Translatable("Saved a ticket"));
    public static readonly AuditAction ChangeTicket = new("tally.change_ticket", Translatable("Changed a ticket"));
    public static readonly AuditAction ExtendPass = new(
        "tally.extend_pass",
        Translatable("Topped up or renewed a pass")
    );
    public static readonly AuditAction UndoPassExtension = new(
        "tally.undo_pass_extension",
        Translatable("Took back a top-up or renewal")
    );
    public static readonly AuditAction ApplyPeriod = new(
        "tally.apply_period",
        Translatable("Gave tickets an end date")
    );
    public static readonly AuditAction SavePassReminders = new(
        "tally.save_pass_reminders",
        Translatable("Changed the reminders for passes")
    );
    public static readonly AuditAction IssuePass = new("tally.issue_pass", Translatable("Issued a pass"));
    public static readonly AuditAction SendNewTicket = new(
        "tally.send_new_ticket",
        Translatable("Emailed a new ticket")
    );
    public static readonly AuditAction ChangeTicketTypes = new(
        "tally.change_ticket_types",
        Translatable("Changed the type of tickets")
    );
    public static readonly AuditAction ChangeTicketSessions = new(
        "tally.change_ticket_sessions",
        Translatable("Changed the session of tickets")
    );
    public static readonly AuditAction PreviewUndo = new(
        "tally.preview_undo",
        Translatable("Previewed the undo of an import")
    );
    public static readonly AuditAction UndoImport = new("tally.undo_import", Translatable("Undid an import"));
    public static readonly AuditAction ChangeTicketValidities = new(
        "tally.change_ticket_validities",
        Translatable("Changed the validity of tickets")
    );
    public static readonly AuditAction RevokeTickets = new("tally.revoke_tickets", Translatable("Revoked tickets"));
    public static readonly AuditAction DeleteTickets = new("tally.delete_tickets", Translatable("Deleted attendees"));
    public static readonly AuditAction BlockTickets = new("tally.block_tickets", Translatable("Blocked tickets"));
    public static readonly AuditAction UnblockTickets = new("tally.unblock_tickets", Translatable("Unblocked tickets"));
    public static readonly AuditAction ReplaceCertificate = new(
        "tally.replace_certificate",
        Translatable("Replaced a ticket")
    );
    public static readonly AuditAction TransferCertificate = new(
        "tally.transfer_certificate",
        Translatable("Transferred a ticket")
    );
    public static readonly AuditAction RevokeCertificate = new(
        "tally.revoke_certificate",
        Translatable("Revoked a ticket"),
        consoleName: "Revoke"
    );
    public static readonly AuditAction SendCodes = new("tally.send_codes", Translatable("Sent tickets"));
    public static readonly AuditAction SendOutdated = new("tally.send_outdated", Translatable("Sent updated tickets"));
    public static readonly AuditAction ResendCode = new("tally.resend_code", Translatable("Resent a ticket"));
    public static readonly AuditAction StopMailing = new("tally.stop_mailing", Translatable("Stopped sending tickets"));
    public static readonly AuditAction SaveTicketMessage = new(
        "tally.save_ticket_message",
        Translatable("Changed the ticket email")
    );
    public static readonly AuditAction PreviewTicketMessage = new(
        "tally.preview_ticket_message",
        Translatable("Previewed the ticket email")
    );
    public static readonly AuditAction ListMails = new("tally.list_mails", Translatable("Viewed ticket emails"));
    public static readonly AuditAction PreviewBadges = new("tally.preview_badges", Translatable("Previewed badges"));
    public static readonly AuditAction PrintCodes = new("tally.print_codes", Translatable("Downloaded badges"));
    public static readonly AuditAction CheckIn = new("tally.check_in", Translatable("Checked in an attendee"));
    public static readonly AuditAction CheckOut = new("tally.check_out", Translatable("Checked out an attendee"));
    public static readonly AuditAction ClearStay = new(
        "tally.clear_stay",
        Translatable("Cleared a stay without an exit")
    );
    public static readonly AuditAction ClearStays = new(
        "tally.clear_stays",
        Translatable("Cleared stays without an exit")
    );
    public static readonly AuditAction CheckInAttendees = new(
        "tally.check_in_attendees",
        Translatable("Checked in attendees")
    );
    public static readonly AuditAction CheckOutAttendees = new(
        "tally.check_out_attendees",
        Translatable("Checked out attendees")
    );
    public static readonly AuditAction SaveWalkIn = new(
        "tally.save_walk_in",
        Translatable("Added or cancelled a walk-in")
    );
    public static readonly AuditAction RenewWalkIn = new(
        "tally.renew_walk_in",
        Translatable("Renewed a walk-in’s ticket")
    );
    public static readonly AuditAction ViewScans = new(
        "tally.view_scans",
        Translatable("Viewed scans"),
        consoleName: "ListLatestScans"
    );
    public static readonly AuditAction UndoScan = new("tally.undo_scan", Translatable("Undid a scan"));
    public static readonly AuditAction VoidEarlyScans = new(
        "tally.void_early_scans",
        Translatable("Voided the scans before the event")
    );
    public static readonly AuditAction VoidScans = new("tally.void_scans", Translatable("Voided a scanner’s scans"));
    public static readonly AuditAction ViewConflicts = new(
        "tally.view_conflicts",
        Translatable("Viewed conflicts"),
        consoleName: "ListOpenConflicts"
    );
    public static readonly AuditAction ResolveConflict = new(
        "tally.resolve_conflict",
        Translatable("Resolved a conflict")
    );
    public static readonly AuditAction AddReader = new("tally.add_reader", Translatable("Added a scanner"));
    public static readonly AuditAction SaveReader = new(
        "tally.save_reader",
        Translatable("Saved a scanner"),
        consoleName: "UpdateReader"
    );
    public static readonly AuditAction GetReaderLink = new(
        "tally.get_reader_link",
        Translatable("Viewed a scanner’s link")
    );
    public static readonly AuditAction EndReader = new("tally.end_reader", Translatable("Closed a scanner"));
    public static readonly AuditAction ReopenReader = new("tally.reopen_reader", Translatable("Reopened a scanner"));
    public static readonly AuditAction ReplaceReader = new("tally.replace_reader", Translatable("Replaced a scanner"));
    public static readonly AuditAction DismissSpeedWarning = new(
        "tally.dismiss_speed_warning",
        Translatable("Dismissed a scanner warning")
    );
    public static readonly AuditAction DismissFinding = new(
        "tally.dismiss_finding",
        Translatable("Dismissed a readiness warning")
    );
    public static readonly AuditAction RestoreFinding = new(
        "tally.restore_finding",
        Translatable("Restored a readiness warning")
    );
    public static readonly AuditAction DownloadToReader = new(
        "tally.download_to_reader",
        Translatable("Downloaded attendees to a scanner")
    );
    public static readonly AuditAction LookUpOnReader = new(
        "tally.look_up_on_reader",
        Translatable("Looked up a ticket on a scanner")
    );
    public static readonly AuditAction SendTestTicket = new(
        "tally.send_test_ticket",
        Translatable("Sent a test email")
    );
    public static readonly AuditAction WriteToAttendees = new(
        "tally.write_to_attendees",
        Translatable("Wrote to attendees")
    );
    public static readonly AuditAction PreviewAttendeeMessage = new(
        "tally.preview_attendee_message",
        Translatable("Previewed a message")
    );
    public static readonly AuditAction StopAttendeeMessage = new(
        "tally.stop_attendee_message",
        Translatable("Stopped a message")
    );
    public static readonly AuditAction ResumeAttendeeMessage = new(
        "tally.resume_attendee_message",
        Translatable("Resumed a message")
    );
    public static readonly AuditAction ListMessageFailures = new(
        "tally.list_message_failures",
        Translatable("Viewed failed emails")
    );
    public static readonly AuditAction RotateKey = new("tally.rotate_key", Translatable("Replaced a signing key"));
    public static readonly AuditAction EraseAttendee = new(
        "tally.erase_attendee",
        Translatable("Erased personal data")
    );

    // These have the code of an action above. Only the published text of a console event differs.
    public static readonly AuditAction FindBooking = ViewBooking.WithConsoleName("FindBooking");
    public static readonly AuditAction CheckAdmission = ViewAttendee.WithConsoleName("CheckAdmission");
    public static readonly AuditAction GetCertificate = ViewAttendee.WithConsoleName("GetCertificate");
    public static readonly AuditAction ResendCodes = SendCodes.WithConsoleName("ResendCodes");
    public static readonly AuditAction ResendTickets = SendCodes.WithConsoleName("ResendTickets");
    public static readonly AuditAction CheckOutEverybody = CheckOutAttendees.WithConsoleName("CheckOutEverybody");
    public static readonly AuditAction ReadEvents = ViewScans.WithConsoleName("ReadEvents");
    public static readonly AuditAction ReadConflicts = ViewConflicts.WithConsoleName("ReadConflicts");
    public static readonly AuditAction TestAttendeeMessage = SendTestTicket.WithConsoleName("TestAttendeeMessage");
}
