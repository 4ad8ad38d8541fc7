// The light build has the same interface, without subtitles, alternative audio and DRM.
declare module "hls.js/light" {
  export { default } from "hls.js";
}
