<?xml version="1.0" encoding="UTF-8"?>
<component type="desktop-application">
  <id>app.hearth.hearth</id>
  <metadata_license>CC0-1.0</metadata_license>
  <name>Hearth</name>
  <summary>Play this computer's music, films and photos anywhere</summary>
  <description>
    <p>
      Hearth keeps your music, films and photos on your own computer, and plays them on your phone,
      your laptop, or the TV of the place where you are. You use it in your web browser.
    </p>
  </description>
  <url type="homepage">https://hearth.invalid/</url>
  <launchable type="desktop-id">hearth.desktop</launchable>
  <provides>
    <binary>hearth</binary>
  </provides>
  <content_rating type="oars-1.1"/>
</component>
